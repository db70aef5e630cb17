/** The public types of library.ts that list rows of the table. They are written out, so that they have docstrings. */
import { present } from '../../src/base/assert.ts';
import { type FieldType, METHOD_EVENTS, type MethodRow } from '../../src/runtimes/binary-interface/table.ts';
import { features, listOf, messageTypes, type Named } from './constants.ts';
import { blockComment, type Parts, wrapped } from './text.ts';

/** The types that the argument of a method can have. */
const ARGUMENT_TYPES: { readonly [type in FieldType]?: string } = {
  u8: 'number',
  u32: 'number',
  u64: 'number',
  flag: 'boolean',
  node: 'NodeId',
  optionalNode: 'NodeId | null',
  nodes: 'readonly NodeId[]',
  body: 'Body',
  text: 'string',
  data: 'string',
  optionalData: 'string | null',
  members: 'LibraryMembers',
  snapshot: 'LibrarySnapshot',
};

export const libraryParts: Parts = {
  'features': union(
    'LibraryFeature',
    'What a library can do beyond elections and replication.',
    features((method) => `\`LibraryNode.${method}\``),
  ),
  'methods': listOf<MethodRow>(METHOD_EVENTS).flatMap(method),
  'message types': union('LibraryMessageType', 'The types of messages, with the names of the paper.', messageTypes),
};

function union(type: string, summary: string, constants: readonly Named[]): readonly string[] {
  return [
    '/**',
    ` * ${summary}`,
    ' *',
    ...constants.flatMap(({ name, doc }) => wrapped(' * - ', `\`${name}\`: ${doc}`, ' *   ')),
    ' */',
    `export type ${type} =`,
    ...constants.map(({ name }, i) => `  | '${name}'${i === constants.length - 1 ? ';' : ''}`),
  ];
}

function method({ name, fields, doc, isRequired, canRefuse }: MethodRow & Named): readonly string[] {
  const parameters = Object.entries(fields).map(
    ([field, type]) => `${field}: ${present(ARGUMENT_TYPES[type], `an argument can have the type ${type}`)}`,
  );
  return [
    ...blockComment('  ', '/**', doc),
    `  ${name}${isRequired ? '' : '?'}(${parameters.join(', ')}): ${canRefuse ? 'boolean | void' : 'void'};`,
  ];
}
