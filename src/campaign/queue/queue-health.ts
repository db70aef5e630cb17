/** Reports when a campaign has no workers, and when Redis stops answering. Commands would wait without any message. */
import type { CommandLine } from '../../io/invocation.ts';
import type { Messages } from '../../io/messages.ts';
import { AWAY_MS, shownUrl } from './redis.ts';

export class QueueHealth {
  /** The address of Redis without its password. */
  private readonly address: string;
  private readonly messages: Messages;
  private readonly commandLine: CommandLine;
  private awaySinceMs: number | null = null;
  private isAlone = false;

  constructor(url: string, messages: Messages, commandLine: CommandLine) {
    this.address = shownUrl(url);
    this.messages = messages;
    this.commandLine = commandLine;
  }

  noteWorkers(count: number): void {
    if (count === 0 && !this.isAlone) {
      const command = this.commandLine('worker', '--queue', this.address);
      this.messages.note(`no workers are connected; start one or more, on any machine: ${command}`);
    }
    this.isAlone = count === 0;
  }

  /** Returns an error message if Redis has been unavailable for too long, otherwise null. */
  noteConnection(isReady: boolean): string | null {
    const { address, messages } = this;
    if (isReady) {
      if (this.awaySinceMs !== null) messages.note('Redis is back');
      this.awaySinceMs = null;
      return null;
    }
    if (this.awaySinceMs === null) messages.note(`--queue ${address}: Redis has stopped answering; waiting for it`);
    this.awaySinceMs ??= performance.now();
    if (performance.now() - this.awaySinceMs <= AWAY_MS) return null;
    return `--queue ${address}: Redis has not answered for ${AWAY_MS / 60_000} minutes`;
  }
}
