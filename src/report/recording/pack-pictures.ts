/**
 * Packs the pictures of a recording. For each node, it stores only pictures that differ from the previous
 * one, and only the new part of each log.
 */
import type { NodeId } from '../../protocol.ts';
import type { NodePicture, PeerPicture } from '../../system-interface/picture.ts';
import { Numbered } from './numbered.ts';
import type { PackedPictures, PackedVersions } from './packed-schema.ts';
import type { RunView } from './run-view.ts';

/** The numbers of a picture that are stored as they are. */
const NUMBERS = [
  'term',
  'commitIndex',
  'appliedIndex',
  'durableIndex',
  'snapshotIndex',
  'firstIndex',
  'lastIndex',
] as const;

export function packPictures(view: RunView, texts: Numbered<string>): PackedPictures {
  const peers = new Numbered<readonly PeerPicture[]>((list) => JSON.stringify(list));
  const members = new Numbered<readonly NodeId[]>((list) => list.join());
  const packNode = (node: NodeId): PackedVersions => {
    const packed: PackedVersions = {
      event: [],
      role: [],
      term: [],
      votedFor: [],
      leader: [],
      commitIndex: [],
      appliedIndex: [],
      durableIndex: [],
      snapshotIndex: [],
      firstIndex: [],
      lastIndex: [],
      peers: [],
      members: [],
      logFrom: [],
      cellTerm: [],
      cellText: [],
    };
    // The first picture is always stored, because it is valid from the start.
    let last: NodePicture | null | undefined;
    let lastWhenUp: NodePicture | null = null;
    for (let event = 0; event < view.events.count; event++) {
      const picture = view.picture(node, event);
      if (picture === last) continue;
      last = picture;
      packed.event.push(event);
      packed.role.push(picture === null ? null : texts.of(picture.role));
      if (picture === null) continue;
      for (const name of NUMBERS) packed[name].push(picture[name]);
      packed.votedFor.push(picture.votedFor);
      packed.leader.push(picture.leader);
      packed.peers.push(peers.of(picture.peers));
      packed.members.push(members.of(picture.members));
      packLog(picture, lastWhenUp, packed, texts);
      lastWhenUp = picture;
    }
    return packed;
  };
  const nodes = view.nodes.map(packNode);
  return { peers: peers.all, members: members.all, nodes };
}

function packLog(
  picture: NodePicture,
  before: NodePicture | null,
  packed: PackedVersions,
  texts: Numbered<string>,
): void {
  const from = firstDifference(picture, before);
  packed.logFrom.push(from);
  for (let index = from; index <= picture.lastIndex; index++) {
    const cell = picture.cell(index);
    packed.cellTerm.push(cell?.term ?? 0);
    packed.cellText.push(texts.of(cell?.text ?? ''));
  }
}

/**
 * Returns the first index at which the log differs from the previous one, or the index after its end if
 * nothing differs.
 */
function firstDifference(picture: NodePicture, before: NodePicture | null): number {
  const { firstIndex, lastIndex } = picture;
  if (before === null || firstIndex < before.firstIndex) return firstIndex;
  const shared = picture.sharedUpTo?.(before) ?? 0;
  let index = Math.max(firstIndex, shared + 1);
  while (index <= Math.min(lastIndex, before.lastIndex) && isSame(picture, before, index)) index++;
  return index;
}

function isSame(one: NodePicture, other: NodePicture, index: number): boolean {
  const cell = one.cell(index);
  const old = other.cell(index);
  return cell?.term === old?.term && cell?.text === old?.text;
}
