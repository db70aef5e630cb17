// Runs the scripts of the recipes in docs/guides/ci.md in a shell, with fewer seeds.

import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { folder, root, timeless, whitewater } from '../cli/program.ts';

const recipes = [...readFileSync(join(root, 'docs/guides/ci.md'), 'utf8').matchAll(/```yaml\n([^]*?)```/g)].map(
  ([, text = '']): unknown => parse(text),
);

const workflow = z.object({
  jobs: z.object({
    shard: z.object({
      strategy: z.object({ matrix: z.object({ shard: z.array(z.int()) }) }),
      steps: z.array(z.object({ run: z.string().optional() })),
    }),
    campaign: z.object({ needs: z.literal('shard'), steps: z.array(z.object({ run: z.string().optional() })) }),
  }),
});
const job = z.object({
  spec: z.object({
    completionMode: z.literal('Indexed'),
    completions: z.int(),
    template: z.object({
      spec: z.object({ containers: z.array(z.object({ command: z.array(z.string()), args: z.array(z.string()) })) }),
    }),
  }),
});

/** A folder to work in, whose `npx` runs this program. */
function workplace(): {
  readonly path: string;
  readonly sh: (
    script: string,
    env?: Record<string, string>,
  ) => { readonly status: number | null; readonly output: string };
} {
  const path = folder();
  mkdirSync(join(path, 'bin'));
  const npx = join(path, 'bin', 'npx');
  writeFileSync(npx, `#!/bin/sh\nshift\nexec "${process.execPath}" "${join(root, 'dist/cli/main.js')}" "$@"\n`);
  chmodSync(npx, 0o755);
  return {
    path,
    sh: (script, env = {}) => {
      const { status, stdout, stderr } = spawnSync('bash', ['-e', '-c', script], {
        cwd: path,
        encoding: 'utf8',
        env: { ...process.env, ...env, PATH: `${join(path, 'bin')}${delimiter}${process.env['PATH'] ?? ''}` },
      });
      return { status, output: `${stdout}${stderr}` };
    },
  };
}

/** Fewer than in the recipe. */
const PODS = 4;

const isPosix = process.platform !== 'win32';

describe.runIf(isPosix).concurrent('the recipe for', () => {
  test('GitHub runs shards that pass though they found something, and fails for the whole', async () => {
    const {
      jobs: { shard, campaign },
    } = workflow.parse(recipes[0]);
    const { path, sh } = workplace();
    const script = (steps: readonly { readonly run?: string | undefined }[], what: string): string =>
      steps.find(({ run }) => run?.includes(what) === true)?.run ?? '';
    const few = (text: string): string =>
      text.replace('--seeds 50000', '--seeds 30 --break commit-prior-term --shrink-attempts 0');
    for (const number of shard.strategy.matrix.shard) {
      const run = few(script(shard.steps, 'whitewater campaign'))
        .replace('${{ matrix.shard }}', String(number))
        .replace('--out part', `--out parts/part-${number}`);
      expect(sh(run)).toMatchObject({ status: 0 });
    }
    const { status, output } = sh(script(campaign.steps, 'whitewater merge'));
    expect(status).toBe(1);
    expect(output).toMatch(/^::error .*commit-is-justified/m);
    expect(sh(script(campaign.steps, 'whitewater report')).status).toBe(0);
    expect(readdirSync(join(path, 'campaign'))).toContain('index.html');
    const whole = await whitewater(
      'campaign',
      '--seeds',
      '30',
      '--break',
      'commit-prior-term',
      '--shrink-attempts',
      '0',
      '--json',
      '--out',
      folder(),
    );
    const merged = await whitewater('show', '--json', '--out', join(path, 'campaign'));
    expect(merged.campaign.digest).toBe(whole.campaign.digest);
  });

  test('Kubernetes runs each shard, resumes after a restart, and leaves parts that merge to the whole', async () => {
    const { spec } = job.parse(recipes[1]);
    const { path, sh } = workplace();
    mkdirSync(join(path, 'results'));
    const [container] = spec.template.spec.containers;
    expect(container?.command).toEqual(['sh', '-c']);
    const script =
      container?.args
        .join('\n')
        .replace('--seeds 10000000', '--seeds 60 --nodes 3')
        .replace(`/${spec.completions}"`, `/${PODS}"`)
        .replaceAll('/scratch/part', `${path}/scratch-$JOB_COMPLETION_INDEX/part`)
        .replaceAll('/results', `${path}/results`) ?? '';
    for (let index = 0; index < PODS; index++) {
      const env = { JOB_COMPLETION_INDEX: String(index) };
      expect(sh(script, env)).toMatchObject({ status: 0 });
      if (index === 0) expect(sh(script, env)).toMatchObject({ status: 0 });
    }
    expect(sh('npx whitewater merge results/part-* --out results/campaign').status).toBe(0);
    const whole = await whitewater('campaign', '--seeds', '60', '--nodes', '3', '--json', '--out', folder());
    const merged = await whitewater('show', '--json', '--out', join(path, 'results/campaign'));
    expect(timeless(merged.campaign)).toEqual(timeless(whole.campaign));
  });
});
