/** The constants of the Go package, in the layout of gofmt. */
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
import { type Parts, pascalCase, wrapped } from './text.ts';

/** Comments are wrapped as if a tab had this width. */
const TAB = '    ';

export const goParts: Parts = {
  constants: [
    ...exported(
      'Features',
      features((method) => `the method ${pascalCase(method)}`),
    ),
    ...exported('Role', roles),
    ...exported('MessageType', messageTypes),
    '',
    `const version, statusLength = ${VERSION}, ${STATUS_LENGTH}`,
    ...internal('event', events),
    ...internal('to', effects),
    ...internal('flag', messageFlags),
    '',
    '// The events that a node can refuse.',
    'var refusable = []byte{',
    ...events.filter((event) => 'canRefuse' in event).map(({ name }) => `\tevent${pascalCase(name)},`),
    '}',
    '',
  ],
};

function exported(type: string, constants: readonly Named[]): readonly string[] {
  const lines = constants.flatMap(({ name, code, doc }) => [
    ...wrapped(
      `${TAB}// `,
      doc.replace(/`([\w-]+)`/g, (_, word: string) => pascalCase(word)),
    ),
    `${TAB}${pascalCase(name)} ${type} = ${code}`,
  ]);
  return ['', 'const (', ...lines.map((line) => line.replace(TAB, '\t')), ')'];
}

function internal(prefix: string, constants: readonly Named[]): readonly string[] {
  const width = Math.max(...constants.map(({ name }) => pascalCase(name).length));
  const lines = constants.map(({ name, code }) => `\t${prefix}${pascalCase(name).padEnd(width)} byte = ${code}`);
  return ['', 'const (', ...lines, ')'];
}
