/**
 * The node loses its memory, and its disk loses a part of the unsynced records. The node restarts after
 * `downUs`; without that, only another fault or the end of the chaos restarts it.
 */
import { duration, inMs, restarting } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { micros, target } from './fields.ts';

const fields = { node: target, downUs: micros.exactOptional() };

export const crash: FaultType<typeof fields, 'crash' | 'rolling-restart', 'crash'> = {
  fields,
  inject(world, { node, downUs }, nodeOf) {
    const process = world.process(nodeOf(node));
    if (!process.up) return;
    world.crash(process);
    if (downUs !== undefined) world.restart(process, world.nowUs + downUs);
  },
  describe: ({ node, downUs }, words) => `crash ${words.node(node)}${restarting(downUs)}`,
  sentence: ({ node, downUs }, words) =>
    `${words.node(node)} crashes${downUs === undefined ? '' : ` and restarts after ${duration(downUs)}`}`,
  shownBy: 'crashed',
  script: ({ node, downUs }, { survivors, torn }) => ['crash', node, { downMs: inMs(downUs), keeps: survivors, torn }],
  draw: ['crash', (random) => ({ type: 'crash', node: random.node(), downUs: random.span() })],
  /** Restarts one node after the other. The next one crashes when the last is back, or some time later. */
  drawSeries: [
    'rolling-restart',
    (random, atUs) => {
      const restUs = random.stream.pick([0, 0, random.shortSpan(), random.span()]);
      let nextUs = atUs;
      return random.shuffled().map((node) => {
        const downUs = random.shortSpan();
        const fault = { at: nextUs, type: 'crash', node, downUs } as const;
        nextUs += downUs + restUs;
        return fault;
      });
    },
  ],
};
