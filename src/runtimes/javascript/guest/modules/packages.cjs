// Packages of others. Each is evaluated when it is used for the first time, because some of them take longer than
// everything else that a process needs to start.
module.exports = {
  assert: () => require('assert'),
  buffer: () => {
    const loaded = require('buffer');
    addBase64Url(loaded.Buffer);
    module.exports.buffer = () => loaded;
    return loaded;
  },
  // Its main function prefers the global one, which uses this package.
  clone: () => {
    const { deserialize, serialize } = require('@ungap/structured-clone');
    return (value) => deserialize(serialize(value));
  },
  parseArgs: () => require('@pkgjs/parseargs').parseArgs,
  path: () => require('path-browserify'),
  // Its main export is `Readable`, unlike that of Node.js.
  stream: () => require('readable-stream').Stream,
  stringDecoder: () => require('string_decoder'),
};

/** The package lacks this encoding of Node.js. */
function addBase64Url(Buffer) {
  const { from, isEncoding } = Buffer;
  const { toString } = Buffer.prototype;
  const isUrl = (encoding) => typeof encoding === 'string' && encoding.toLowerCase() === 'base64url';
  Buffer.from = (value, encoding, length) => from(value, isUrl(encoding) ? 'base64' : encoding, length);
  Buffer.isEncoding = (encoding) => isUrl(encoding) || isEncoding(encoding);
  Buffer.prototype.toString = function toText(encoding, ...range) {
    if (!isUrl(encoding)) return toString.call(this, ...(encoding === undefined ? [] : [encoding, ...range]));
    return toString
      .call(this, 'base64', ...range)
      .replaceAll('+', '-')
      .replaceAll('/', '_')
      .replace(/=+$/, '');
  };
}
