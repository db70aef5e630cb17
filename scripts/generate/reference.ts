/** The tables of the reference page of the binary interface. */
import { EFFECTS, EVENTS } from '../../src/runtimes/binary-interface/codes.ts';
import {
  DESCRIPTION,
  type Fields,
  HEADER,
  RECORDS,
  type Row,
  STRUCTS,
  TYPES,
  VERSION,
} from '../../src/runtimes/binary-interface/table.ts';
import { features, listOf, messageFlags, messageTypes, type Named, roles } from './constants.ts';
import type { Parts } from './text.ts';

export const referenceParts: Parts = {
  'version': ['', `The current version is ${VERSION}.`, ''],
  'types': table(
    ['type', 'bytes', 'encoding'],
    Object.entries(TYPES).map(([name, { size, doc }]) => [`\`${name}\``, size ?? 'varies', doc]),
  ),
  'structs': table(
    ['struct', 'fields', 'meaning'],
    Object.entries(STRUCTS).map(([name, { fields, doc }]) => [`\`${name}\``, fieldList(fields), doc]),
  ),
  'header': ['', fieldList(HEADER), ''],
  'description': ['', fieldList(DESCRIPTION), ''],
  'events': rowTable('event', EVENTS),
  'effects': rowTable('effect', EFFECTS),
  'records': rowTable('record', RECORDS),
  'features': constantTable(
    'feature',
    features((event) => `the event \`${event}\``),
  ),
  'roles': constantTable('role', roles),
  'message types': constantTable('message type', messageTypes),
  'message flags': constantTable('message flag', messageFlags),
};

function rowTable(title: string, rows: { readonly [name: string]: Row }): readonly string[] {
  return table(
    ['code', title, 'fields', 'meaning'],
    listOf(rows).map(({ code, name, fields, doc }) => [code, `\`${name}\``, fieldList(fields), doc]),
  );
}

function constantTable(title: string, constants: readonly Named[]): readonly string[] {
  return table(
    ['code', title, 'meaning'],
    constants.map(({ code, name, doc }) => [code, `\`${name}\``, doc]),
  );
}

function fieldList(fields: Fields): string {
  return Object.entries(fields)
    .map(([name, type]) => `\`${name}: ${type}\``)
    .join(', ');
}

function table(titles: readonly string[], rows: readonly (readonly (string | number)[])[]): readonly string[] {
  const line = (cells: readonly (string | number)[]): string => `| ${cells.join(' | ')} |`;
  return ['', line(titles), `|${'---|'.repeat(titles.length)}`, ...rows.map(line), ''];
}
