// Runs shell commands, two at a time, and prints the time of each: node scripts/steps.mjs 'COMMAND' ...
// All commands run even if one fails, and the script then fails too. Their outputs appear one after the other, in the
// order of the arguments, so the output of a command is held back until the earlier ones have ended.

import { spawn } from 'node:child_process';

const AT_ONCE = 2;

const steps = process.argv.slice(2).map((command) => ({ command, output: [`== ${command}\n`], isOver: false }));
const waiting = [...steps];
const unprinted = [...steps];
const failed = [];

await Promise.all(Array.from({ length: AT_ONCE }, runWaiting));
for (const command of failed) console.error(`FAILED: ${command}`);
process.exitCode = failed.length === 0 ? 0 : 1;

async function runWaiting() {
  while (waiting.length > 0) await run(waiting.shift());
}

async function run(step) {
  const startMs = performance.now();
  const child = spawn(step.command, { shell: true, stdio: ['ignore', 'pipe', 'pipe'] });
  const add = (text) => {
    step.output.push(text);
    print();
  };
  child.stdout.on('data', add);
  child.stderr.on('data', add);
  print();
  const code = await new Promise((resolve) => child.on('close', resolve));
  if (code !== 0) failed.push(step.command);
  step.isOver = true;
  const seconds = Math.round((performance.now() - startMs) / 1000);
  add(`== ${code === 0 ? 'passed in' : 'FAILED after'} ${seconds} s: ${step.command}\n`);
}

function print() {
  while (unprinted.length > 0) {
    for (const text of unprinted[0].output.splice(0)) process.stdout.write(text);
    if (!unprinted[0].isOver) return;
    unprinted.shift();
  }
}
