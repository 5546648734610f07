import { ChildProcess, spawn, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { openSync, readFileSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { untilReady } from '../untilReady';

const PROGRAM = process.env.CONSUL || 'consul';
const VALUE_BYTES = 10_000;
/** Keeps a transaction below Consul's limit of 512 KiB. */
const KEYS_PER_TRANSACTION = 25;

/** The first line of `consul version`, or undefined without a Consul binary. */
export function consulVersion(): string | undefined {
  const { status, stdout } = spawnSync(PROGRAM, ['version']);
  return status === 0 ? stdout.toString().split('\n')[0] : undefined;
}

/** One Consul server that listens on loopback only. */
export class Consul {
  static async start(directory: string): Promise<Consul> {
    const [http, server, serfLan] = await freePorts(3);
    const config = join(directory, 'consul.json');
    const closed = { dns: -1, grpc: -1, grpc_tls: -1, serf_wan: -1 };
    await writeFile(
      config,
      JSON.stringify({
        server: true,
        bootstrap_expect: 1,
        node_name: 'bench',
        data_dir: join(directory, 'consul'),
        bind_addr: '127.0.0.1',
        client_addr: '127.0.0.1',
        disable_update_check: true,
        ports: { http, server, serf_lan: serfLan, ...closed },
      }),
    );
    const logFile = join(directory, 'consul.log');
    const log = openSync(logFile, 'w');
    // Without the caller's CONSUL_* variables, which could name another cluster.
    const env = { PATH: process.env.PATH, TMPDIR: directory };
    const agent = spawn(PROGRAM, ['agent', `-config-file=${config}`], {
      env,
      stdio: ['ignore', log, log],
    });
    const consul = new Consul(`http://127.0.0.1:${http}`, agent, env);
    try {
      await untilReady(60_000, () => consul.#put('kv/ready', ''));
    } catch {
      await consul.stop();
      throw new Error(`Consul did not start:\n${readFileSync(logFile)}`);
    }
    return consul;
  }

  private constructor(
    readonly url: string,
    private readonly agent: ChildProcess,
    private readonly env: NodeJS.ProcessEnv,
  ) {}

  /** Writes random values, which gzip cannot shrink, and returns the number of keys. */
  async fill(bytes: number): Promise<number> {
    let keys = 0;
    while (keys * VALUE_BYTES < bytes) {
      const operations = Array.from({ length: KEYS_PER_TRANSACTION }, () => ({
        KV: {
          Verb: 'set',
          Key: `bench/${keys++}`,
          Value: randomBytes(VALUE_BYTES).toString('base64'),
        },
      }));
      await this.#put('txn', JSON.stringify(operations));
    }
    return keys;
  }

  /** Runs `consul snapshot save`. Its peak memory is known on Linux only. */
  async save(file: string): Promise<{ ms: number; peakBytes: number }> {
    const started = performance.now();
    const child = spawn(
      PROGRAM,
      ['snapshot', 'save', `-http-addr=${this.url}`, file],
      { env: this.env, stdio: ['ignore', 'ignore', 'inherit'] },
    );
    let peakBytes = NaN;
    const timer = setInterval(() => {
      peakBytes = readPeakBytes(child.pid!) || peakBytes;
    }, 50);
    const [code] = await once(child, 'exit');
    const ms = performance.now() - started;
    clearInterval(timer);
    if (code !== 0) throw new Error(`consul snapshot save exited with ${code}`);
    await rm(file);
    return { ms, peakBytes };
  }

  async stop(): Promise<void> {
    if (this.agent.kill('SIGKILL')) await once(this.agent, 'exit');
  }

  async #put(path: string, body: string): Promise<void> {
    const url = `${this.url}/v1/${path}`;
    const response = await fetch(url, { method: 'PUT', body });
    const text = await response.text();
    if (!response.ok) throw new Error(`PUT ${url}: ${response.status} ${text}`);
  }
}

function readPeakBytes(pid: number): number {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8');
    return Number(/VmHWM:\s*(\d+)/.exec(status)?.[1]) * 1024;
  } catch {
    return NaN;
  }
}

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () =>
    createServer().listen(0, '127.0.0.1'),
  );
  await Promise.all(servers.map(server => once(server, 'listening')));
  const ports = servers.map(server => (server.address() as AddressInfo).port);
  await Promise.all(servers.map(server => once(server.close(), 'close')));
  return ports;
}
