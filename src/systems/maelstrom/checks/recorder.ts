/**
 * Records the requests of clients as a history that the judges understand. The line of each entry is the number of its
 * event.
 */
import { at } from '../../../base/assert.ts';
import type { RecordedOperation, Recording } from '../../../history/formats/recording.ts';
import type { Answer } from '../../../protocol.ts';
import type { ClientCommand, JsonObject } from '../vocabulary.ts';
import type { MaelstromWorkload, RecordedRequest } from '../workloads/workload.ts';

interface Asked {
  readonly command: ClientCommand;
  /** The index of the recorded operation. Null if the model does not know such operations. */
  readonly number: number | null;
}

export class HistoryRecorder {
  private readonly workload: MaelstromWorkload;
  private readonly operations: RecordedOperation[] = [];
  private readonly events: number[] = [];
  private readonly open = new Map<string, Asked>();

  constructor(workload: MaelstromWorkload) {
    this.workload = workload;
  }

  invoked(client: number, operation: number, command: ClientCommand, event: number, isFinal: boolean): void {
    const recorded = this.workload.recorded(command.body, null);
    if (recorded === null) {
      this.open.set(`${client}/${operation}`, { command, number: null });
      return;
    }
    const { name, key, asked } = recorded;
    // Each request of the tester has a process of its own, because they are concurrent.
    const process = client === 0 ? -operation : client;
    const number =
      this.operations.push({
        process,
        name,
        key,
        asked,
        isFinal,
        call: { line: event, time: null },
        result: null,
        returned: undefined,
        answer: null,
      }) - 1;
    this.events.push(number);
    this.open.set(`${client}/${operation}`, { command, number });
  }

  /** Returns the request, or null if it is unknown. */
  returned(client: number, operation: number, answer: Answer<JsonObject>, event: number): ClientCommand | null {
    const name = `${client}/${operation}`;
    const asked = this.open.get(name);
    if (asked === undefined) return null;
    this.open.delete(name);
    if (asked.number !== null) this.answered(asked.number, asked.command, answer, event);
    return asked.command;
  }

  recording(): Recording {
    return {
      operations: this.operations,
      events: this.events,
      hasOperations: this.operations.length > 0,
      jumpsBackAt: null,
    };
  }

  private answered(number: number, { body }: ClientCommand, answer: Answer<JsonObject>, event: number): void {
    const operation = at(this.operations, number);
    if (answer.type === 'unknown') {
      operation.result = 'info';
      return;
    }
    operation.answer = { line: event, time: null };
    const recorded = answer.type === 'ok' ? this.recordedAnswer(body, answer.result) : null;
    operation.result = recorded === null ? 'fail' : 'ok';
    if (recorded === null) return;
    operation.returned = recorded.returned;
    this.events.push(~number);
  }

  /** Null: the request had no effect. Only reads have a result if the key does not exist. */
  private recordedAnswer(body: JsonObject, reply: JsonObject): RecordedRequest | null {
    return reply['type'] === 'error' && body['type'] !== 'read' ? null : this.workload.recorded(body, reply);
  }
}
