// The folders that may use Node.js, such as `src/cli`. The compiler's configuration lists them.

const { join, posix } = require('node:path');
const ts = require('typescript');

const { config } = ts.readConfigFile(join(__dirname, 'tsconfig.impure.json'), ts.sys.readFile);

exports.impureFolders = config.include.map((folder) => posix.join('config', folder));
