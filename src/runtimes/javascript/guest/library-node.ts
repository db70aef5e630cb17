/**
 * A node of a Raft library in this context. The adapter exports `start`, as it does without a context. What it passes
 * to its host and gets from it crosses the border as JSON, because objects of another context have other classes.
 */
import { runCallback, turn } from './event-loop/event-loop.ts';
import { type GuestNode, METHODS, type NodeHost } from './node-host.ts';

type AnyFunction = (...given: unknown[]) => unknown;

export function startNode(exported: object, host: NodeHost): GuestNode {
  const node = called(() => {
    const start = methodOf(exported, 'start');
    if (start === null) throw new TypeError('the module must export a function `start`, which creates a node');
    const made = start(hostOf(host));
    if (typeof made !== 'object' || made === null) {
      throw new TypeError(`\`start\` must return the node, but returned ${String(made)}`);
    }
    return made;
  });
  return {
    methods: node === undefined ? [] : namesOf(node).filter((name) => methodOf(node, name) !== null),
    call: (method, given) =>
      called(() => {
        if (node === undefined) return undefined;
        const values: unknown[] = parsedList(given);
        // The body of a message is text in the text, because the host only passes it on.
        if (method === 'receive') values[1] = JSON.parse(String(values[1]));
        return JSON.stringify(Reflect.apply(methodOf(node, method) ?? refuse, node, values));
      }),
  };
}

/** Calls a function as an event of its own. An error that it throws ends the process. */
function called<T>(body: () => T): T | undefined {
  let result: T | undefined;
  turn(() => {
    runCallback(() => {
      result = body();
    });
  });
  return result;
}

function parsedList(json: string): unknown[] {
  const values: unknown = JSON.parse(json);
  return Array.isArray(values) ? values : [];
}

function hostOf(outside: NodeHost): object {
  const values: unknown = JSON.parse(outside.values);
  const host: Record<string, unknown> = { now: () => outside.now(), random: () => outside.random() };
  if (typeof values === 'object') Object.assign(host, values);
  for (const method of METHODS) {
    host[method] = (...given: unknown[]): void => {
      const done = given.findLast(isFunction);
      const sent = given.filter((value) => value !== done);
      if (method === 'send') sent[1] = JSON.stringify(sent[1] ?? null);
      outside.request(
        method,
        JSON.stringify(sent),
        done === undefined
          ? undefined
          : () => {
              called(done);
            },
      );
    };
  }
  return host;
}

/** The methods of a class are not members of its objects. */
function namesOf(value: object): string[] {
  const names: string[] = [];
  let holder: object | null = value;
  while (holder !== null && holder !== Object.prototype) {
    names.push(...Object.getOwnPropertyNames(holder));
    holder = Reflect.getPrototypeOf(holder);
  }
  return [...new Set(names)].filter((name) => name !== 'constructor');
}

function methodOf(value: object, name: string): AnyFunction | null {
  const method: unknown = Reflect.get(value, name);
  return isFunction(method) ? method : null;
}

function isFunction(value: unknown): value is AnyFunction {
  return typeof value === 'function';
}

function refuse(): never {
  throw new TypeError('the node has no such method');
}
