/**
 * How the host calls functions of a Go program. Go knows the bridge as the object that runs it. The host stores a call
 * in the member `_pendingEvent`, and resumes the program, which takes the call from there.
 */
import { FunctionValue, type ObjectValue, type Value } from './values.ts';

export class Bridge implements ObjectValue {
  private pending: CallOfGo | null = null;
  private readonly resume: () => void;
  private readonly wrapper = new FunctionValue(
    ([id]) => new FunctionValue((args, self) => this.call(Number(id), args, self)),
  );

  /** `resume` runs the program until it waits. */
  constructor(resume: () => void) {
    this.resume = resume;
  }

  /** Calls the function with this number. 0 is no function: it makes Go look for a deadlock. */
  call(id: number, args: readonly Value[], self: Value): Value {
    const call = new CallOfGo(id, args, self);
    this.pending = call;
    this.resume();
    return call.result;
  }

  get(name: string): Value {
    return name === '_pendingEvent' ? this.pending : this.wrapper;
  }

  /** Go takes the call. */
  set(): void {
    this.pending = null;
  }
}

class CallOfGo implements ObjectValue {
  result: Value = undefined;
  private readonly id: number;
  private readonly args: Value[];
  private readonly self: Value;

  constructor(id: number, args: readonly Value[], self: Value) {
    this.id = id;
    this.args = [...args];
    this.self = self;
  }

  get(name: string): Value {
    switch (name) {
      case 'id':
        return this.id;
      case 'args':
        return this.args;
      default:
        return this.self;
    }
  }

  set(_name: string, value: Value): void {
    this.result = value;
  }
}
