import { ChildProcess, fork } from 'node:child_process';
import { join } from 'node:path';
import {
  GatewayError,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';

/** One cluster call from the child process. */
export interface ClusterCall {
  method: string;
  parameters: any[];
}

/** Forks `repairProcess` and serves its cluster calls. */
export class ChildBackend {
  readonly url: Promise<string>;
  readonly warnings: string[] = [];
  readonly #child: ChildProcess;
  readonly #gateway: RepairGateway;
  /** Awaited before each call reaches the cluster. */
  readonly #before: (call: ClusterCall, from: ChildBackend) => Promise<void>;

  constructor(options: {
    connection: string;
    gateway: RepairGateway;
    before: (call: ClusterCall, from: ChildBackend) => Promise<void>;
  }) {
    this.#gateway = options.gateway;
    this.#before = options.before;
    this.#child = fork(
      join(__dirname, 'repairProcess.ts'),
      [options.connection],
      {
        execArgv: [
          '--require',
          require.resolve('@backstage/cli-node/config/nodeTransform.cjs'),
        ],
        env: { ...process.env, NODE_ENV: 'test' },
      },
    );
    this.url = new Promise((resolve, reject) => {
      this.#child.on('message', (message: any) => {
        if (message.url) resolve(message.url);
        if (message.warned) this.warnings.push(message.warned);
        if (message.method) void this.#answer(message);
      });
      this.#child.on('exit', code => reject(new Error(`It ended: ${code}`)));
    });
  }

  sleep(): void {
    this.#child.kill('SIGSTOP');
  }

  wake(): void {
    this.#child.kill('SIGCONT');
  }

  stop(): void {
    this.#child.kill('SIGKILL');
  }

  async #answer(message: any): Promise<void> {
    const { call, method } = message;
    const parameters = JSON.parse(message.parameters);
    await this.#before({ method, parameters }, this);
    try {
      this.#child.send({ call, result: await this.#do(method, parameters) });
    } catch (error) {
      const { reason = 'invalid', message: text } = error as GatewayError;
      this.#child.send({ call, reason, message: text });
    }
  }

  async #do(method: string, parameters: any[]): Promise<unknown> {
    const gateway = this.#gateway as any;
    if (method === 'load') return gateway.load(...parameters, []);
    const result = gateway[method](...parameters);
    if (method !== 'save') return result;
    const parts: Uint8Array[] = [];
    for await (const part of result) parts.push(part);
    return Buffer.concat(parts).toString('base64');
  }
}
