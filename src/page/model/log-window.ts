/** Selects the visible part of the logs, and describes what an event changed in a node. */
import type { NodePicture } from '../../system-interface/picture.ts';

/** Returns the first of `count` indexes to show, so that the end of the longest log is visible. */
export function logWindow(pictures: readonly NodePicture[], count: number): number {
  const last = pictures.reduce((most, { lastIndex }) => Math.max(most, lastIndex), 0);
  return Math.max(1, last - count + 2);
}

/** Describes the differences between two states, such as `term 4 → 5`. Empty if one of them is null. */
export function changesOf(before: NodePicture | null, after: NodePicture | null): readonly string[] {
  if (before === null || after === null || before === after) return [];
  const plain = [
    ['role', before.role, after.role],
    ['term', before.term, after.term],
    ['vote', before.votedFor, after.votedFor],
    ['leader', before.leader, after.leader],
    ['last index', before.lastIndex, after.lastIndex],
    ['durable', before.durableIndex, after.durableIndex],
    ['commit', before.commitIndex, after.commitIndex],
    ['applied', before.appliedIndex, after.appliedIndex],
    ['snapshot', before.snapshotIndex, after.snapshotIndex],
  ] as const;
  const members = [before.members, after.members].map((nodes) => nodes.join(' '));
  return [
    ...plain.filter(([, was, is]) => was !== is).map(([name, was, is]) => `${name} ${was ?? 'none'} → ${is ?? 'none'}`),
    ...peerChanges(before, after),
    ...(members[0] === members[1] ? [] : [`members ${members.join(' → ')}`]),
  ];
}

function peerChanges(before: NodePicture, after: NodePicture): readonly string[] {
  return after.peers.flatMap(({ node, nextIndex, matchIndex, mode }) => {
    const was = before.peers.find((peer) => peer.node === node);
    if (was === undefined) return [];
    return [
      ...(was.matchIndex === matchIndex ? [] : [`matchIndex[${node}] ${was.matchIndex} → ${matchIndex}`]),
      ...(was.nextIndex === nextIndex ? [] : [`nextIndex[${node}] ${was.nextIndex} → ${nextIndex}`]),
      ...(was.mode === mode ? [] : [`mode[${node}] ${was.mode} → ${mode}`]),
    ];
  });
}

/** Whether the entry at this index is new or was replaced. */
export function isNewCell(before: NodePicture | null, after: NodePicture, index: number): boolean {
  if (before === null || before === after) return false;
  const was = before.cell(index);
  const is = after.cell(index);
  return is !== null && (was === null || was.term !== is.term || was.text !== is.text);
}
