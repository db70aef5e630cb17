/** Describes the requests of clients and operators to checkers and goals: `request` of a `NodeContract`. */
import { unreachable } from '../../base/assert.ts';
import type { RequestView } from '../../facts/contract.ts';
import type { AskedKind, Wanted } from '../../facts/views.ts';
import type { Call } from '../../history/judge/models.ts';
import type { Command, Operation, Request } from '../log/command.ts';

export function requestView(command: Command | Request | null): RequestView {
  if (command === null) return viaLog('operation', null, null);
  switch (command.type) {
    case 'get':
    case 'put':
    case 'append':
    case 'delete':
    case 'compareAndSet':
      return viaLog('operation', callOf(command), null);
    case 'inSession': {
      const { session, sequence, operation } = command;
      return { kind: 'operation', way: 'log', session, sequence, atLeast: 0, call: callOf(operation), wanted: null };
    }
    case 'read': {
      const { way, atLeast, key } = command;
      return { kind: 'read', way, session: 0, sequence: 0, atLeast, call: { type: 'read', key }, wanted: null };
    }
    case 'openSession':
      return viaLog('openSession', null, null);
    case 'takeSnapshot':
      return viaLog('snapshot', null, null);
    case 'transferLeadership':
      return viaLog('transfer', null, { type: 'leader', node: command.to });
    case 'addLearner':
      return viaLog('change', null, { type: 'member', node: command.node });
    case 'addVoter':
    case 'promoteLearner':
      return viaLog('change', null, { type: 'voter', node: command.node });
    case 'removeNode':
      return viaLog('change', null, { type: 'removed', node: command.node });
    case 'changeVoters':
      return viaLog('change', null, { type: 'voters', voters: command.voters });
    case 'configuration':
      return viaLog('change', null, null);
    default:
      return unreachable(command);
  }
}

function viaLog(kind: AskedKind, call: Call | null, wanted: Wanted | null): RequestView {
  return { kind, way: 'log', session: 0, sequence: 0, atLeast: 0, call, wanted };
}

/** The operation on the key-value store as a history records it. */
function callOf(operation: Operation): Call {
  switch (operation.type) {
    case 'get':
      return { type: 'read', key: operation.key };
    case 'put':
      return { type: 'write', key: operation.key, value: operation.value };
    case 'append':
    case 'delete':
      return operation;
    case 'compareAndSet': {
      const { key, expected, value } = operation;
      return { type: 'cas', key, expected, value };
    }
    default:
      return unreachable(operation);
  }
}
