/**
 * Measures the overhead of a distributed campaign: the size of the results in Redis, and the processor time
 * for packing, unpacking and adding them up. Prints figures, and checks nothing.
 */
import { packAnswer, unpackAnswer } from '../src/campaign/queue/wire.ts';
import { CampaignFold } from '../src/campaign/results/fold.ts';
import { type BatchResult, type BatchTask, runBatch } from '../src/campaign/workers/batch.ts';
import { raftSystem } from '../src/systems/raft/system.ts';

const SEEDS = 2000;
/** The number of seeds that a worker runs in about a second. */
const BATCH = 100;
const ROUNDS = 5;

const spec: BatchTask['spec'] = {
  source: { type: 'name', name: 'raft' },
  profile: 'default',
  stopAt: 'rule',
  swarm: {},
  measures: true,
};
const run = timed(() =>
  Array.from({ length: SEEDS / BATCH }, (_, i): BatchResult =>
    runBatch({ spec, from: i * BATCH, count: BATCH }, raftSystem),
  ),
);
const answers = run.result.map((batch, i) => ({ from: i * BATCH, ...batch }));

for (let round = 0; round < ROUNDS; round++) {
  const packed = timed(() => answers.map(packAnswer));
  const bytes = packed.result.reduce((sum, { length }) => sum + length, 0);
  const unpacked = timed(() => packed.result.map(unpackAnswer));
  const folded = timed(() => {
    const fold = new CampaignFold(0);
    for (const answer of unpacked.result) for (const result of answer?.results ?? []) fold.add(result);
    return fold.hex();
  });
  const microseconds = ({ seconds }: { readonly seconds: number }): string => ((1e6 * seconds) / SEEDS).toFixed(0);
  process.stdout.write(
    `a seed of the default profile takes ${microseconds(run)} us to run; ` +
      `its result is ${(bytes / SEEDS).toFixed(0)} bytes, ` +
      (`${microseconds(packed)} us to pack, ${microseconds(unpacked)} us to unpack and check, ` +
        `${microseconds(folded)} us to fold (digest ${folded.result.slice(0, 8)})\n`),
  );
}

function timed<Result>(body: () => Result): { readonly result: Result; readonly seconds: number } {
  const before = process.cpuUsage();
  const result = body();
  const { user, system } = process.cpuUsage(before);
  return { result, seconds: (user + system) / 1e6 };
}
