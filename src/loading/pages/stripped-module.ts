const HEADER_BYTES = 8;
const CUSTOM = 0;

/**
 * Removes the custom sections of a WebAssembly module, such as its debug information. They are often larger than the
 * code.
 */
export function strippedModule(module: Uint8Array): Uint8Array {
  const kept = [module.subarray(0, HEADER_BYTES)];
  for (let start = HEADER_BYTES; start < module.length;) {
    const end = endOfSection(module, start);
    if (module[start] !== CUSTOM) kept.push(module.subarray(start, end));
    start = end;
  }
  return Buffer.concat(kept);
}

/**
 * A section starts with its type and its length. The length has seven bits in each byte, and the last of these bytes is
 * below 128.
 */
function endOfSection(module: Uint8Array, start: number): number {
  let length = 0;
  for (let [at, unit] = [start + 1, 1]; ; at++, unit *= 128) {
    const byte = module[at] ?? 0;
    length += (byte % 128) * unit;
    if (byte < 128) return at + 1 + length;
  }
}
