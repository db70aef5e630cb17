/**
 * An operator or a script sends a command directly to a node. With `client`, it is an operation of that
 * client, whose number must be above those of the workload. Without `operation` it is the only attempt of a
 * new operation: it ends with the answer, which reaches the client at once. With `operation` it is one of
 * several attempts of that operation, which only the answer `ok` ends.
 */
import { isPlain } from '../../base/equal.ts';
import type { FaultType } from './fault-type.ts';
import { count, json, target } from './fields.ts';

const fields = {
  node: target,
  command: json,
  client: count(1, 1_000_000).exactOptional(),
  operation: count(1, 1_000_000).exactOptional(),
};

export const request: FaultType<typeof fields> = {
  fields,
  inject(world, { node, command, client, operation }, nodeOf) {
    const { clients } = world;
    const to = nodeOf(node);
    const request = clients.links.nextRequest();
    // Observers recognise who asks by the command object, which several faults of a case may share.
    const own = isPlain(command) ? { ...command } : command;
    const asked = client === undefined ? own : clients.played.ask(client, to, request, own, operation);
    world.request(to, request, asked, 0);
  },
  describe({ node, command, client }, words) {
    return `ask ${words.node(node)}${client === undefined ? '' : ` as client ${client}`} to ${words.command(command)}`;
  },
  sentence({ node, command, client }, words) {
    const what = `to ${words.command(command)}`;
    return client === undefined
      ? `${words.node(node)} is asked ${what}`
      : `client ${client} asks ${words.node(node)} ${what}`;
  },
  shownBy: 'consequences',
  fixed: true,
};
