// Starts Redis servers for tests, on free ports of the loopback interface. They keep their data over a restart.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { folder } from '../cli/program.ts';

export interface RedisServer {
  readonly url: string;
  /** To look into it, and to write what the program never writes. */
  readonly client: Redis;
  /** Kills it, and starts it again with the data that it has stored. */
  restart(downMs: number): Promise<void>;
  stop(): Promise<void>;
  /** It keeps its connections, but answers nothing any more. */
  freeze(): void;
}

let servers: readonly RedisServer[] = [];

/** Ends all servers: for `afterAll`. */
export async function stopRedis(): Promise<void> {
  const running = servers;
  servers = [];
  for (const server of running) {
    server.client.disconnect();
    await server.stop();
  }
}

/** `more`: settings, as on its command line. It runs until `stopRedis`. */
export async function startRedis(...more: readonly string[]): Promise<RedisServer> {
  const port = await freePort();
  const args = [
    '--port',
    String(port),
    '--bind',
    '127.0.0.1',
    '--dir',
    folder(),
    '--save',
    '',
    '--appendonly',
    'yes',
    '--appendfsync',
    'always',
    ...more,
  ];
  let server = await started(args, port);
  const client = new Redis({ port, host: '127.0.0.1', lazyConnect: true, maxRetriesPerRequest: null });
  client.on('error', () => undefined);
  const running: RedisServer = {
    url: `redis://127.0.0.1:${port}`,
    client,
    stop: async () => killed(server),
    freeze: () => {
      server.kill('SIGSTOP');
    },
    restart: async (downMs) => {
      await killed(server);
      await sleep(downMs);
      server = await started(args, port);
    },
  };
  servers = [...servers, running];
  return running;
}

/** Asks until the answer is yes. */
export async function until(isSo: () => Promise<boolean>): Promise<void> {
  while (!(await isSo())) await sleep(50);
}

async function started(args: readonly string[], port: number): Promise<ChildProcess> {
  const server = spawn('redis-server', args, { stdio: 'ignore' });
  for (;;) {
    const probe = new Redis({ port, host: '127.0.0.1', lazyConnect: true, retryStrategy: () => null });
    let reason = '';
    probe.on('error', (error) => {
      reason += String(error);
    });
    // Any answer will do: it may want a password.
    const isUp = await probe
      .connect()
      .then(async () => probe.ping())
      .then(
        () => true,
        () => reason.includes('NOAUTH'),
      );
    probe.disconnect();
    if (isUp) return server;
    if (server.exitCode !== null) throw new Error(`redis-server ended with ${server.exitCode}`);
    await sleep(50);
  }
}

async function killed(server: ChildProcess): Promise<void> {
  if (server.exitCode !== null || server.signalCode !== null) return;
  server.kill('SIGKILL');
  await once(server, 'exit');
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  if (address === null || typeof address === 'string') throw new Error('a port has a number');
  return address.port;
}
