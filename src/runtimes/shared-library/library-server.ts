/**
 * The process that calls a library for `isolated-library.ts`. It reads requests from descriptor 3 and writes answers to
 * descriptor 4, in a worker thread, because calls into Go are slow on the main thread.
 */
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { fileURLToPath } from 'node:url';
import { LibraryFailure, LoadFailure } from '../binary-interface/channel.ts';
import { Frames } from './frames.ts';
import { openLibrary } from './library-file.ts';

async function serve(file: string): Promise<void> {
  const frames = new Frames(3, 4);
  const library = await openLibrary(file).catch((error: unknown) => {
    const problem = Buffer.from(error instanceof LoadFailure ? error.message : String(error));
    frames.send(problem, problem.length);
    return null;
  });
  if (library === null) return;
  frames.send(Buffer.alloc(0), 0);
  for (let request = frames.receive(); request !== null; request = frames.receive()) {
    try {
      const { bytes, length } = library.call(request.bytes, request.length);
      frames.send(bytes, length);
    } catch (error) {
      if (!(error instanceof LibraryFailure || error instanceof LoadFailure)) throw error;
      frames.sendFailure(error.message);
    }
  }
}

/** Ends this process with its parent, even if the library never returns. */
function endWithParent(): void {
  const { ppid: parent } = process;
  setInterval(() => {
    if (process.ppid !== parent) process.kill(process.pid, 'SIGKILL');
  }, 1000).unref();
}

if (isMainThread) {
  new Worker(fileURLToPath(import.meta.url), { workerData: process.argv[2] });
  endWithParent();
} else {
  await serve(String(workerData));
}
