/** Describes messages, requests and steps for reports. Messages are shown as the programs print them, shortened. */
import type { Change } from '../../kernel/trace.ts';
import type { FileRecord } from '../../runtimes/files/files.ts';
import type { ChangeTeller, Narrator } from '../../system-interface/system.ts';
import { isService } from './names.ts';
import { exactJsonText } from './node/exact-json.ts';
import { Memory } from './node/memory.ts';
import { readMessage } from './node/protocol-message.ts';
import type { JsonObject, Maelstrom, NodeMessage } from './vocabulary.ts';

/** The most lines of a program's error output that are shown of one step. */
const MOST_LINES = 5;

export const maelstromNarrator: Narrator<Maelstrom> = {
  message: (message) => shown(bodyOf(message)),
  event(event) {
    switch (event.type) {
      case 'message': {
        const { src, dest } = event.message;
        return `${isService(dest) ? `is ${dest}, and ` : ''}receives ${shown(bodyOf(event.message))} from ${src}`;
      }
      case 'request':
        return `is asked: ${shown(event.command.body)}`;
      case 'timer':
        return event.timer === 'wake' ? 'continues after a sleep' : 'writes changed files to its disk';
      case 'resumed':
        return event.signal.type === 'local' ? 'receives a message from itself' : 'has its files on the disk';
    }
  },
  effect(effect) {
    switch (effect.type) {
      case 'send':
        return `sends ${shown(bodyOf(effect.message))} to ${effect.message.dest}`;
      case 'persist':
        return effect.delta.length === 0 ? null : effect.delta.map(recordText).join(', ');
      case 'reply':
        return effect.answer.type === 'ok' ? `answers ${shown(effect.answer.result)}` : `answers ${effect.answer.type}`;
      case 'apply':
      case 'resume':
      case 'setTimer':
      case 'cancelTimer':
        return null;
    }
  },
  changes(): ChangeTeller<Maelstrom> {
    const memory = new Memory();
    return {
      tell: (node, { mistakes, logged }, event) => [
        ...(event === undefined ? memory.start(node) : [memory.changeBy(event)]),
        ...mistakes.map(({ text }) => remark(text)),
        ...linesOf(logged).map((line) => remark(`logs "${line}"`)),
      ],
    };
  },
  command: ({ body }) => shown(body),
  result: shown,
  record: recordText,
  state: (node) => node.describe(),
};

/** Without messages, which many programs log although reports show them anyway. */
function linesOf(logged: readonly string[]): readonly string[] {
  const lines = logged.filter((line) => line.trim() !== '' && !containsMessage(line));
  return lines.length <= MOST_LINES
    ? lines
    : [...lines.slice(0, MOST_LINES), `… and ${lines.length - MOST_LINES} more lines`];
}

function containsMessage(line: string): boolean {
  return line.includes('"type":') && /"(?:msg_id|in_reply_to|body)":/.test(line);
}

/** It has no causes and causes nothing. */
function remark(text: string): Change {
  return { text, sets: [], needs: [], heard: [] };
}

function bodyOf({ text }: NodeMessage): JsonObject {
  const message = readMessage(text);
  return 'clause' in message ? {} : message.body;
}

const MOST_CHARACTERS = 200;

/** Such as `read (key 3)`. The ids are only needed by programs. */
function shown({ type, msg_id: _id, in_reply_to: _reply, ...rest }: JsonObject): string {
  const members = Object.entries(rest)
    .map(([name, value]) => `${name} ${exactJsonText(value)}`)
    .join(', ');
  const shortened = members.length > MOST_CHARACTERS ? `${members.slice(0, MOST_CHARACTERS)}…` : members;
  return `${typeof type === 'string' ? type : 'a message'}${shortened === '' ? '' : ` (${shortened})`}`;
}

function recordText(record: FileRecord): string {
  switch (record.type) {
    case 'create':
      return `creates ${record.name}`;
    case 'write':
      return `writes ${record.bytes.length} bytes to file ${record.inode}`;
    case 'truncate':
      return `cuts file ${record.inode} to ${record.size} bytes`;
    case 'remove':
      return `removes ${record.name}`;
    case 'rename':
      return `renames ${record.name} to ${record.toName}`;
  }
}
