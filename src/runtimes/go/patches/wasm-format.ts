/**
 * Reads the parts of a WebAssembly module that are needed to insert instructions into its functions. Damaged modules
 * give meaningless results, and never an endless loop: the engine refuses them later.
 */

const SECTION = { custom: 0, imports: 2, elements: 9, code: 10 } as const;
const HEADER_BYTES = 8;
const FUNCTION_NAMES = 1;
const I32_CONSTANT = 0x41;
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

interface Section {
  readonly id: number;
  /** Where its number and size are. */
  readonly header: number;
  readonly start: number;
  readonly end: number;
}

class WasmReader {
  at: number;
  readonly end: number;
  private readonly bytes: Uint8Array;

  constructor(bytes: Uint8Array, start: number, end: number) {
    this.bytes = bytes;
    this.at = start;
    this.end = Math.min(end, bytes.length);
  }

  get hasMore(): boolean {
    return this.at < this.end;
  }

  u8(): number {
    return this.bytes[this.at++] ?? 0;
  }

  /** Each byte has seven bits. The highest bit says that more bytes follow. */
  u32(): number {
    let value = 0;
    for (let shift = 0; shift < 35; shift += 7) {
      const byte = this.u8();
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) break;
    }
    return value >>> 0;
  }

  text(): string {
    const length = this.u32();
    this.at += length;
    return decoder.decode(this.bytes.subarray(this.at - length, this.at));
  }
}

export function sectionsOf(module: Uint8Array): readonly Section[] {
  const sections: Section[] = [];
  const reader = new WasmReader(module, HEADER_BYTES, module.length);
  while (reader.hasMore) {
    const header = reader.at;
    const id = reader.u8();
    const size = reader.u32();
    sections.push({ id, header, start: reader.at, end: reader.at + size });
    reader.at += size;
  }
  return sections;
}

/**
 * Returns the names of the imported functions, in the order of their numbers. Null: something else is imported, too.
 */
export function importedFunctions(module: Uint8Array, sections: readonly Section[]): readonly string[] | null {
  const section = sections.find(({ id }) => id === SECTION.imports);
  if (section === undefined) return null;
  const reader = new WasmReader(module, section.start, section.end);
  const names: string[] = [];
  for (let left = reader.u32(); left > 0 && reader.hasMore; left--) {
    reader.text();
    names.push(reader.text());
    if (reader.u8() !== 0) return null;
    reader.u32();
  }
  return names;
}

/**
 * Returns the place in the table of functions where the module's own functions begin, in the order of their numbers.
 * Null: the table does not have this form.
 */
export function tableStart(module: Uint8Array, sections: readonly Section[], importCount: number): number | null {
  const section = sections.find(({ id }) => id === SECTION.elements);
  if (section === undefined) return null;
  const reader = new WasmReader(module, section.start, section.end);
  const isConstant = reader.u32() === 1 && reader.u32() === 0 && reader.u8() === I32_CONSTANT;
  const start = reader.u32();
  reader.u8();
  reader.u32();
  return isConstant && reader.u32() === importCount ? start : null;
}

/** Returns the number of each function that has a name. */
export function functionNumbers(module: Uint8Array, sections: readonly Section[]): ReadonlyMap<string, number> {
  const found = new Map<string, number>();
  const reader = customSection(module, sections, 'name');
  while (reader.hasMore) {
    const isFunctions = reader.u8() === FUNCTION_NAMES;
    const size = reader.u32();
    if (isFunctions) addNumbers(found, new WasmReader(module, reader.at, reader.at + size));
    reader.at += size;
  }
  return found;
}

/**
 * Returns the version of Go that built the module, such as `go1.26.8`, or null if the module does not name one. The
 * section `producers` has fields, and each field has pairs of a name and a version.
 */
export function goVersion(module: Uint8Array, sections: readonly Section[]): string | null {
  const reader = customSection(module, sections, 'producers');
  for (let left = reader.u32(); left > 0 && reader.hasMore; left--) {
    const field = reader.text();
    const versions = versionsByName(reader);
    if (field === 'language') return versions.get('Go') ?? null;
  }
  return null;
}

function versionsByName(reader: WasmReader): ReadonlyMap<string, string> {
  const versions = new Map<string, string>();
  for (let left = reader.u32(); left > 0 && reader.hasMore; left--) versions.set(reader.text(), reader.text());
  return versions;
}

/** Returns a reader for the content of the section with this name. It is empty if there is no such section. */
function customSection(module: Uint8Array, sections: readonly Section[], name: string): WasmReader {
  for (const { id, start, end } of sections) {
    const reader = new WasmReader(module, start, end);
    if (id === SECTION.custom && reader.text() === name) return reader;
  }
  return new WasmReader(module, 0, 0);
}

function addNumbers(found: Map<string, number>, reader: WasmReader): void {
  for (let left = reader.u32(); left > 0 && reader.hasMore; left--) {
    const number = reader.u32();
    found.set(reader.text(), number);
  }
}

/** Inserts instructions at the beginning of functions. Their numbers here do not count the imported functions. */
export function withInstructions(
  module: Uint8Array,
  sections: readonly Section[],
  added: ReadonlyMap<number, readonly number[]>,
): Uint8Array {
  const section = sections.find(({ id }) => id === SECTION.code);
  if (section === undefined) return module;
  const reader = new WasmReader(module, section.start, section.end);
  const count = reader.u32();
  const parts: Uint8Array[] = [];
  let copied = section.start;
  for (let number = 0; number < count && reader.hasMore; number++) {
    const start = reader.at;
    const size = reader.u32();
    const body = reader.at;
    const instructions = added.get(number);
    if (instructions !== undefined) {
      skipLocals(reader);
      parts.push(
        module.subarray(copied, start),
        unsigned(size + instructions.length),
        module.subarray(body, reader.at),
        Uint8Array.from(instructions),
      );
      copied = reader.at;
    }
    reader.at = body + size;
  }
  parts.push(module.subarray(copied, section.end));
  const size = parts.reduce((sum, part) => sum + part.length, 0);
  return joined([
    module.subarray(0, section.header),
    Uint8Array.of(section.id),
    unsigned(size),
    ...parts,
    module.subarray(section.end),
  ]);
}

/** The local variables of a function are before its instructions: groups of a number and a type. */
function skipLocals(reader: WasmReader): void {
  for (let left = reader.u32(); left > 0 && reader.hasMore; left--) {
    reader.u32();
    reader.u8();
  }
}

export function unsigned(value: number): Uint8Array {
  const bytes: number[] = [];
  let left = value;
  for (; left >= 0x80; left = Math.floor(left / 0x80)) bytes.push((left % 0x80) + 0x80);
  return Uint8Array.from([...bytes, left]);
}

/** The encoding of constants, which can be negative. */
export function signed(value: number): readonly number[] {
  const byte = value & 0x7f;
  const rest = Math.floor(value / 0x80);
  const isEnd = byte < 0x40 ? rest === 0 : rest === -1;
  return isEnd ? [byte] : [byte + 0x80, ...signed(rest)];
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}
