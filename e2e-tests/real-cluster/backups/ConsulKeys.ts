import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { KubectlProxy } from '../cluster/KubectlProxy';
import { eventually } from '../settle';

export const KEY_COUNT = 10_000;
const PREFIX = 'data/';
/** Consul's limit for one transaction. */
const KEYS_PER_TRANSACTION = 64;
const ANSWER_MS = 60_000;
const WRITE_EVERY_MS = 500;

/** A key as Consul's HTTP API has it. The value is base64, or `null` if empty. */
interface Entry {
  Key: string;
  Flags: number;
  Value: string | null;
}

/** Test data in one Consul cluster. It goes through the API server's pod proxy, and shares no code with the product. */
export class ConsulKeys {
  readonly servers: string[];
  /** Binary values of many lengths, some of them empty. */
  readonly #entries: Entry[] = Array.from({ length: KEY_COUNT }, (_, n) => ({
    Key: `${PREFIX}${n % 100}/café-${n}`,
    Flags: n,
    Value: randomBytes(n % 200).toString('base64') || null,
  }));

  /** @param token - for a cluster with TLS and ACLs. */
  constructor(
    private readonly proxy: KubectlProxy,
    private readonly ref: AppRef,
    private readonly token?: string,
  ) {
    this.servers = [0, 1, 2].map(ordinal => `${ref.name}-${ordinal}`);
  }

  async write(): Promise<void> {
    for (let at = 0; at < KEY_COUNT; at += KEYS_PER_TRANSACTION) {
      const operations = this.#entries
        .slice(at, at + KEYS_PER_TRANSACTION)
        .map(entry => ({ KV: { Verb: 'set', ...entry } }));
      await eventually(ANSWER_MS, () =>
        this.#request('PUT', 'txn', operations),
      );
    }
  }

  /** Throws if the cluster has any of the keys. */
  async expectNone(): Promise<void> {
    const keys = await this.#request('GET', `kv/${PREFIX}?keys&consistent`);
    if (keys) throw new Error(`${keys.length} keys still exist.`);
  }

  /** Throws unless every server's own copy has exactly the keys, values and flags that were written. */
  async expectAll(): Promise<string> {
    for (const pod of this.servers) {
      const path = `kv/${PREFIX}?recurse&stale`;
      const entries: Entry[] =
        (await this.#request('GET', path, undefined, pod)) ?? [];
      const found = new Map(entries.map(entry => [entry.Key, entry]));
      const wrong = this.#entries.filter(({ Key, Flags, Value }) => {
        const entry = found.get(Key);
        return entry?.Flags !== Flags || (entry.Value || null) !== Value;
      });
      if (wrong.length > 0 || found.size !== KEY_COUNT) {
        throw new Error(
          `${pod} has ${found.size} keys. ${wrong.length} are missing or differ, such as ${wrong[0]?.Key}.`,
        );
      }
    }
    return `${KEY_COUNT} keys match on each server`;
  }

  /**
   * Writes new keys, one at a time, while `restore` runs. A restore discards what the
   * empty cluster accepted before it, so only a write that is kept counts.
   *
   * @returns when the first kept write was acknowledged, by `performance.now()`.
   */
  async firstKeptWrite(restore: () => Promise<void>): Promise<number> {
    const accepted: Array<{ key: string; at: number }> = [];
    let isOver = false;
    const write = async () => {
      for (let n = 0; !isOver; n += 1) {
        const key = `writes/${n}`;
        const answer = await this.#request('PUT', `kv/${key}`, n).catch(
          () => false,
        );
        if (answer === true) accepted.push({ key, at: performance.now() });
        await sleep(WRITE_EVERY_MS);
      }
    };
    const writing = write();
    try {
      await restore();
    } finally {
      isOver = true;
      await writing;
    }
    const kept = new Set(
      await this.#request('GET', 'kv/writes/?keys&consistent'),
    );
    const first = accepted.findIndex(({ key }) => kept.has(key));
    if (first < 0) throw new Error('No write was accepted and kept.');
    const lost = accepted.slice(first).filter(({ key }) => !kept.has(key));
    if (lost.length > 0) {
      throw new Error(`${lost.length} writes after the restore were lost.`);
    }
    return accepted[first].at;
  }

  /** Returns Consul's JSON answer, or `undefined` if no key matches. */
  async #request(
    method: string,
    path: string,
    body?: unknown,
    pod = this.servers[0],
  ): Promise<any> {
    const port = this.token ? `https:${pod}:8501` : `${pod}:8500`;
    const response = await this.proxy.fetch(
      `/api/v1/namespaces/${this.ref.namespace}/pods/${port}/proxy/v1/${path}`,
      {
        method,
        headers: this.token ? { 'X-Consul-Token': this.token } : {},
        body: JSON.stringify(body),
        signal: AbortSignal.timeout(ANSWER_MS),
      },
    );
    const text = await response.text();
    // A 404 from the API server has a body.
    if (response.status === 404 && text === '') return undefined;
    if (!response.ok)
      throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return JSON.parse(text);
  }
}
