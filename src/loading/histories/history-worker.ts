/**
 * A thread that checks one large history. If it runs out of memory, the program can continue.
 */
import { parentPort } from 'node:worker_threads';
import { type FileRequest, judgeFile } from './judge-file.ts';

parentPort?.once('message', (request: FileRequest) => {
  void judgeFile(request).then((outcome) => parentPort?.postMessage(outcome));
});
