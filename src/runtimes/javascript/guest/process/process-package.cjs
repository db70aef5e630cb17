// What packages get when they load the package `process`.
module.exports = globalThis.process;
