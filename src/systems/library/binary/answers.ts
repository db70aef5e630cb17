/**
 * Reads the parts of an answer that have another shape in `library.ts` than in the binary format: the status, the
 * meaning of a message, and records. Nearly every event has them, so each is read directly into its object. A test
 * compares these functions with the fields in the table.
 */
import { MESSAGE_FLAG, MESSAGE_TYPE_NAMES, RECORD, ROLE_NAMES } from '../../../runtimes/binary-interface/codes.ts';
import type { AnswerReader } from '../../../runtimes/binary-interface/wire.ts';
import { ContractError } from '../host/proposals.ts';
import type { LibraryRecord, LibraryStatus, MessageAbout } from '../library.ts';

export function readStatus(answer: AnswerReader): LibraryStatus {
  const [term, vote, code, leader, commit] = [answer.u64(), answer.u32(), answer.u8(), answer.u32(), answer.u64()];
  const role = ROLE_NAMES[code];
  if (role === undefined) throw new ContractError(`its status has the unknown role ${code}`);
  return { term, vote: vote === 0 ? null : vote, role, leader: leader === 0 ? null : leader, commit };
}

export function readAbout(answer: AnswerReader): MessageAbout {
  const [code, term, entryCount, lastEntryTerm] = [answer.u8(), answer.u64(), answer.u32(), answer.u64()];
  const [flags, index, snapshotTerm] = [answer.u8(), answer.u64(), answer.u64()];
  const type = MESSAGE_TYPE_NAMES[code];
  if (type === undefined) throw new ContractError(`it sends a message of the unknown type ${code}`);
  return {
    type,
    term,
    entryCount,
    lastEntryTerm,
    granted: (flags & MESSAGE_FLAG.granted) !== 0,
    matchIndex: (flags & MESSAGE_FLAG.matches) === 0 ? -1 : index,
    ...((flags & MESSAGE_FLAG.hasSnapshot) === 0 ? {} : { snapshot: { index, term: snapshotTerm } }),
  };
}

/** Reads the record with this code. `status` is that of the same answer. Returns null if no record has this code. */
export function readRecord(code: number, answer: AnswerReader, status: LibraryStatus): LibraryRecord | null {
  switch (code) {
    case RECORD.state: {
      const [term, vote, commit] = [answer.u64(), answer.u32(), answer.u64()];
      const leads = status.role === 'leader' && status.term === term;
      return { type: 'state', term, vote: vote === 0 ? null : vote, commit, leads };
    }
    case RECORD.entry: {
      const [index, term, isOwn, data] = [answer.u64(), answer.u64(), answer.u8() === 1, answer.ascii()];
      return { type: 'entry', index, term, data: data === '' ? null : data, isOwn };
    }
    case RECORD.truncate:
      return { type: 'truncate', from: answer.u64() };
    case RECORD.snapshot: {
      const [index, term, , data] = [answer.u64(), answer.u64(), answer.u8(), answer.ascii()];
      return { type: 'snapshot', index, term, data };
    }
    case RECORD.value:
      return { type: 'value', key: answer.text(), value: answer.text() };
    default:
      return null;
  }
}
