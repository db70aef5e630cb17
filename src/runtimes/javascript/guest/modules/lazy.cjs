// The modules of Node.js that are not needed to start a process. Each file is evaluated when the program uses it for
// the first time.
module.exports = {
  asyncHooks: () => require('../event-loop/async-hooks.ts').asyncHooks(),
  crypto: () => require('./crypto.ts').cryptoModule(),
  events: () => require('./events.ts').eventsModule(),
  fs: () => require('../fs/fs.ts').fsModule(),
  fsPromises: () => require('../fs/promises.ts').fsPromises(),
  os: () => require('./os.ts').osModule(),
  performanceHooks: () => require('./performance.ts').performanceHooks(),
  readline: () => require('./readline.ts').readline,
  readlinePromises: () => require('./readline.ts').readlinePromises,
  text: () => require('../globals/text.ts'),
  timersPromises: () => require('../event-loop/timers-promises.ts').timersPromises(),
  types: () => require('./util.ts').typesModule(),
  unavailable: (name) => require('./unavailable.ts').unavailable(name),
  url: () => require('./url.ts').urlModule(),
  util: () => require('./util.ts').utilModule(),
  web: () => require('../globals/web.ts').webModule(),
};
