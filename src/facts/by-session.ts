/** Stores a value for each command of a session. */
import type { Asked } from './views.ts';

type Place = Pick<Asked, 'session' | 'sequence'>;

export class BySession<Value> {
  /** By session and sequence number. */
  private readonly sessions = new Map<number, (Value | undefined)[]>();

  get({ session, sequence }: Place): Value | undefined {
    return this.sessions.get(session)?.[sequence];
  }

  set({ session, sequence }: Place, value: Value): void {
    let values = this.sessions.get(session);
    if (values === undefined) this.sessions.set(session, (values = []));
    values[sequence] = value;
  }
}
