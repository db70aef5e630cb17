/** Records what the clients of a run see, without any checkers. */
import type { ClientsView } from '../history/judge/stale-reads.ts';
import type { Moment, Observer } from '../kernel/observer.ts';
import { ClientHistory } from './client-history.ts';
import type { NodeContract } from './contract.ts';
import { Facts } from './facts.ts';
import { observeClients } from './observe/observe-clients.ts';

export function watchClients(
  contract: NodeContract,
  moment: Moment,
): { readonly observer: Observer; readonly view: () => ClientsView } {
  const history = new ClientHistory();
  const listener: Partial<Facts> = {
    onInvoked: (asked) => history.invoked(asked, moment.nowUs, moment.event),
    onDoubted: (asked) => history.doubted(asked),
    onGivenUp: (asked) => history.givenUp(asked),
    onFailed: (asked) => history.failed(asked),
    onReturned: (asked, position, value) => history.returned(asked, position, value, moment.nowUs, moment.event),
  };
  return { observer: observeClients(contract, Object.assign(new Facts(), listener)), view: () => history.view() };
}
