/**
 * Checks what an adapter in JavaScript provides, where no compiler has done it: the definition of the library once, and
 * each node when it starts. Messages name the closest right word.
 */
import { entriesOf, keysOf } from '../../base/objects.ts';
import { type Feature, FEATURES, METHOD_EFFECTS, METHOD_EVENTS } from '../../runtimes/binary-interface/table.ts';
import { nearest, suggestion } from '../../system-interface/nearest.ts';
import { ContractError } from './host/proposals.ts';
import type { LibraryFeature, LibraryHost, LibraryNode, RaftLibrary } from './library.ts';

const MEMBERS: { readonly [member in keyof Required<RaftLibrary>]: true } = {
  name: true,
  start: true,
  features: true,
  isRepeatable: true,
  fixed: true,
  shortestElectionTimeoutUs: true,
  leaderWithinTimeouts: true,
};
const FIXED: { readonly [setting in keyof Required<RaftLibrary>['fixed']]-?: true } = {
  preVote: true,
  checkQuorum: true,
};

const REQUIRED_METHODS = entriesOf(METHOD_EVENTS).flatMap(([name, row]) => ('isRequired' in row ? [name] : []));

const OF_HOST: readonly (keyof LibraryHost)[] = [
  'now',
  'random',
  'send',
  'write',
  'writeAndWait',
  ...keysOf(METHOD_EFFECTS),
];

export function checkDefinition<Body>(library: RaftLibrary<Body>): void {
  refuseUnknown('member', Object.keys(library), Object.keys(MEMBERS));
  refuseUnknown('setting in `fixed`', Object.keys(library.fixed ?? {}), Object.keys(FIXED));
  refuseUnknown('feature', library.features ?? [], Object.keys(FEATURES));
  if (typeof library.start !== 'function') {
    throw new ContractError('raftLibrary needs a function `start`, which creates a node');
  }
}

function refuseUnknown(what: string, given: readonly string[], known: readonly string[]): void {
  const unknown = given.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    throw new ContractError(`raftLibrary does not know the ${what} \`${unknown}\`; ${suggestion(unknown, known)}`);
  }
}

/** Nodes can have more members than the host uses. */
export function checkNode(node: unknown, features: readonly LibraryFeature[]): void {
  if (typeof node !== 'object' || node === null) {
    throw new ContractError(`\`start\` must return the node, but returned ${String(node)}`);
  }
  const need = (method: keyof LibraryNode, reason = ''): void => {
    if (typeof Reflect.get(node, method) === 'function') return;
    const methods = membersOf(node).filter((name) => name !== method && typeof Reflect.get(node, name) === 'function');
    const [similar] = nearest(method, methods, 1);
    throw new ContractError(
      'the node has no method ' +
        `\`${method}\`${reason}${similar === undefined ? '' : `, but \`${similar}\`; is it misspelt?`}`,
    );
  };
  for (const method of ['status', ...REQUIRED_METHODS] as const) need(method);
  if (Reflect.get(node, 'wake') === undefined) need('tick', ' and no method `wake`');
  for (const feature of features) {
    const { needs }: Feature = FEATURES[feature];
    if (needs !== undefined) need(needs, `, which the feature \`${feature}\` needs`);
  }
}

/** The names of all members, also of those that the node's class and its superclasses define. */
function membersOf(node: object): readonly string[] {
  const parent: unknown = Object.getPrototypeOf(node);
  return [
    ...Object.getOwnPropertyNames(node),
    ...(typeof parent !== 'object' || parent === null || parent === Object.prototype ? [] : membersOf(parent)),
  ];
}

/** If the library has called a method that the host does not have, the error gets the name of a similar one. */
export function withRightWord(error: unknown): unknown {
  const called = error instanceof TypeError ? /\bhost\.(\w+) is not a function$/.exec(error.message)?.[1] : undefined;
  const [similar] = called === undefined ? [] : nearest(called, OF_HOST, 1);
  if (similar !== undefined && error instanceof Error) error.message += `; did you mean ${similar}?`;
  return error;
}
