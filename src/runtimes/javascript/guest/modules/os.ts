/** The module `os`. All machines are alike, but for their names. */
import { host } from '../host.ts';

export function osModule(): unknown {
  const constant = (value: unknown) => () => value;
  return {
    EOL: '\n',
    devNull: '/dev/null',
    constants: { signals: { SIGINT: 2, SIGKILL: 9, SIGTERM: 15 }, errno: {}, priority: {} },
    hostname: () => host.environment.HOSTNAME ?? 'localhost',
    tmpdir: constant('/tmp'),
    homedir: constant('/'),
    platform: constant('linux'),
    type: constant('Linux'),
    release: constant('6.0.0'),
    version: constant(''),
    arch: constant('x64'),
    machine: constant('x86_64'),
    endianness: constant('LE'),
    uptime: () => host.monotonicNs() / 1e9,
    totalmem: constant(2 ** 33),
    freemem: constant(2 ** 32),
    loadavg: () => [0, 0, 0],
    availableParallelism: constant(1),
    cpus: () => [{ model: 'virtual', speed: 1000, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } }],
    networkInterfaces: () => ({}),
    userInfo: () => ({ uid: 0, gid: 0, username: 'root', homedir: '/', shell: null }),
  };
}
