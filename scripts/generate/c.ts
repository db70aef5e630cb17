/** The constants of whitewater.h. They are part of the header, so that it stays one file that users can copy. */
import { VERSION } from '../../src/runtimes/binary-interface/table.ts';
import {
  effects,
  events,
  features,
  messageFlags,
  messageTypes,
  type Named,
  roles,
  STATUS_LENGTH,
} from './constants.ts';
import { blockComment, type Parts, snakeCase, upperCase } from './text.ts';

export const cParts: Parts = {
  'constants': [
    'typedef enum {',
    ...documented(roles),
    '} ww_role;',
    '',
    '/* What a library can do beyond elections and replication. */',
    'enum {',
    ...documented(features((method) => `\`${snakeCase(method)}\``)),
    '};',
    '',
    'typedef enum {',
    ...documented(messageTypes),
    '} ww_message_type;',
  ],
  'wire format': [
    `enum { WW_VERSION = ${VERSION}, WW_STATUS_LENGTH = ${STATUS_LENGTH} };`,
    ...plain('WW_EVENT_', events),
    ...plain('WW_TO_', effects),
    ...plain('WW_FLAG_', messageFlags),
  ],
};

function documented(constants: readonly Named[]): readonly string[] {
  return constants.flatMap(({ name, code, doc }) => [
    ...blockComment('  ', '/*', doc),
    `  WW_${upperCase(name)} = ${code},`,
  ]);
}

function plain(prefix: string, constants: readonly Named[]): readonly string[] {
  return ['', 'enum {', ...constants.map(({ name, code }) => `  ${prefix}${upperCase(name)} = ${code},`), '};'];
}
