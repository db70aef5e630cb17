/** Unpacks the pictures of a recording. The logs of a node share their common entries. */
import { assert, at } from '../../base/assert.ts';
import type { NodeId } from '../../protocol.ts';
import type { LogCell, NodePicture } from '../../system-interface/picture.ts';
import { SharedLog } from '../../system-interface/shared-log.ts';
import type { PackedPictures, PackedRecording, PackedVersions } from './packed-schema.ts';
import type { Versions } from './picture-recorder.ts';

export function unpackPictures({ nodes, pictures, texts }: PackedRecording): ReadonlyMap<NodeId, Versions> {
  return new Map(nodes.map((node, i) => [node, unpackVersions(at(pictures.nodes, i), pictures, texts)]));
}

function unpackVersions(packed: PackedVersions, lists: PackedPictures, texts: readonly string[]): Versions {
  const nextLog = logsOf(packed, texts);
  let row = 0;
  const pictures = packed.role.map((role) => {
    if (role === null) return null;
    const picture = pictureOf(at(texts, role), packed, row, lists, nextLog(row));
    row++;
    return picture;
  });
  return { events: packed.event, pictures };
}

type Cell = Pick<LogCell, 'term' | 'text'>;

/**
 * Returns a function that reads the next log of a node. The logs are stored one after the other, each without
 * the part that it shares with the previous one.
 */
function logsOf(packed: PackedVersions, texts: readonly string[]): (row: number) => SharedLog<Cell> {
  let used = 0;
  let log: SharedLog<Cell> | null = null;
  return (row) => {
    const [from, last, first] = [at(packed.logFrom, row), at(packed.lastIndex, row), at(packed.firstIndex, row)];
    log ??= new SharedLog<Cell>(first);
    const cells: Cell[] = [];
    for (let index = from; index <= last; index++, used++) {
      cells.push({ term: at(packed.cellTerm, used), text: at(texts, at(packed.cellText, used)) });
    }
    if (cells.length > 0) log = log.changed(from, last, first, (index) => at(cells, index - from));
    return log;
  };
}

function pictureOf(
  role: string,
  packed: PackedVersions,
  row: number,
  lists: PackedPictures,
  log: SharedLog<Cell>,
): NodePicture {
  const [firstIndex, lastIndex] = [at(packed.firstIndex, row), at(packed.lastIndex, row)];
  return {
    role,
    term: at(packed.term, row),
    votedFor: at(packed.votedFor, row),
    leader: at(packed.leader, row),
    commitIndex: at(packed.commitIndex, row),
    appliedIndex: at(packed.appliedIndex, row),
    durableIndex: at(packed.durableIndex, row),
    snapshotIndex: at(packed.snapshotIndex, row),
    firstIndex,
    lastIndex,
    peers: at(lists.peers, at(packed.peers, row)),
    members: at(lists.members, at(packed.members, row)),
    cell(index) {
      if (index < firstIndex || index > lastIndex) return null;
      const cell = log.entryAt(index);
      assert(cell !== undefined, 'a picture holds all of its log', index);
      return { index, term: cell.term, text: cell.text };
    },
  };
}
