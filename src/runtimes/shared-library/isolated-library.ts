/**
 * Calls a library in a process of its own. This takes about ten times as long as a direct call, but a crash of the
 * library ends only that process. A new process starts with the next run.
 */
import { packagePath } from '../../io/package-files.ts';
import { type Answered, type Channel, LoadFailure } from '../binary-interface/channel.ts';
import { startSubprocess, type Subprocess } from '../process/subprocess.ts';
import { Frames } from './frames.ts';

const SERVER = packagePath('dist/runtimes/shared-library/library-server.js');
/**
 * The server talks over the descriptors 3 and 4, so that a library can print. What it prints counts as error output.
 */
const SHELL = ['sh', '-c', 'exec "$@" 3<&0 4>&1 </dev/null >&2', 'sh'];

interface Running {
  readonly process: Subprocess;
  readonly frames: Frames;
}

export class IsolatedLibrary implements Channel {
  life = 0;
  private readonly file: string;
  private readonly ended: AbortSignal | undefined;
  private running: Running | null = null;

  /** The process ends when `ended` is aborted. */
  constructor(file: string, ended?: AbortSignal) {
    this.file = file;
    this.ended = ended;
  }

  call(request: Uint8Array, length: number): Answered {
    const { process: server, frames } = (this.running ??= this.start());
    try {
      return server.ask(() => {
        frames.send(request, length);
        return frames.receive();
      });
    } catch (error) {
      this.running = null;
      this.life++;
      throw error;
    }
  }

  private start(): Running {
    const server = startSubprocess([...SHELL, process.execPath, SERVER, this.file], this.ended);
    const frames = new Frames(server.output, server.input);
    const greeting = server.ask(() => frames.receive());
    const problem = greeting.bytes.toString('utf8', 0, greeting.length);
    if (problem !== '') throw new LoadFailure(problem);
    return { process: server, frames };
  }
}
