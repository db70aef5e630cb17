/** The constants of the Rust crate, in the layout of rustfmt. */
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
import { type Parts, pascalCase, snakeCase, upperCase, wrapped } from './text.ts';

export const rustParts: Parts = {
  constants: [
    '/// What a library can do beyond elections and replication.',
    'pub mod features {',
    ...features((method) => `[\`crate::Node::${snakeCase(method)}\`]`).flatMap(({ name, code, doc }) => [
      ...wrapped('    /// ', doc),
      `    pub const ${upperCase(name)}: u32 = ${code};`,
    ]),
    '}',
    ...enumOf('Role', roles),
    ...enumOf('MessageType', messageTypes),
    '',
    `pub(crate) const VERSION: u32 = ${VERSION};`,
    `pub(crate) const STATUS_LENGTH: usize = ${STATUS_LENGTH};`,
    ...moduleOf('event', events),
    ...moduleOf('effect', effects),
    ...moduleOf('flag', messageFlags),
  ],
};

function enumOf(type: string, constants: readonly Named[]): readonly string[] {
  const lines = constants.flatMap(({ name, code, doc }) => [
    ...wrapped('    /// ', doc),
    `    ${pascalCase(name)} = ${code},`,
  ]);
  return ['', '#[derive(Clone, Copy, Debug, PartialEq)]', `pub enum ${type} {`, ...lines, '}'];
}

function moduleOf(module: string, constants: readonly Named[]): readonly string[] {
  const lines = constants.map(({ name, code }) => `    pub const ${upperCase(name)}: u8 = ${code};`);
  return ['', `pub(crate) mod ${module} {`, ...lines, '}'];
}
