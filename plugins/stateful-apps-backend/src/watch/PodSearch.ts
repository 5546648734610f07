import { PodFacts } from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { PodQuery } from '@stateful-apps/engine/apps';
import { withDeadline } from '../lib/async';
import { Clock } from '../lib/clock';
import { readPage } from './PageReader';
import { Project } from './types';

/** A search only adds a hint to a page, so the page does not wait longer. */
const DEADLINE_MS = 2_000;
const CACHE_MS = 60_000;
const MAX_CACHED = 500;
const MAX_PODS = 20;
const MAX_NAMESPACES = 20;

interface Options {
  gateway: Gateway;
  cluster: string;
  project: Project;
  clock: Clock;
  signal: AbortSignal;
}

/** Reads pods that the watch leaves out, with targeted requests. */
export class PodSearch {
  readonly #options: Options;
  readonly #cache = new Map<
    string,
    { at: number; pods: Promise<PodFacts[]> }
  >();

  constructor(options: Options) {
    this.#options = options;
  }

  /**
   * The pod with this name, now. It uses `list`, because the read credential
   * may lack `get`.
   *
   * @throws if it is unknown whether the pod exists.
   */
  async byName(namespace: string, name: string): Promise<PodFacts | undefined> {
    const { gateway, cluster, project, signal } = this.#options;
    const fieldSelector = `metadata.name=${name}`;
    const { items } = readPage(
      await gateway.list(cluster, 'pods', { namespace, fieldSelector, signal }),
    );
    const [raw] = items;
    const pod = raw ? project('pods', raw) : undefined;
    if (raw && !pod) throw new Error('required fields are missing');
    return pod;
  }

  /**
   * Some of the pods that match, up to a minute old. Empty if the search fails.
   *
   * @param watched - The only namespaces to search. Empty: all.
   */
  async sample(query: PodQuery, watched: string[]): Promise<PodFacts[]> {
    const namespaces =
      watched.length === 0
        ? [query.namespace]
        : watched.filter(name => name === (query.namespace ?? name));
    const found = await Promise.all(
      namespaces
        .slice(0, MAX_NAMESPACES)
        .map(namespace => this.#cached({ ...query, namespace })),
    );
    return found.flat();
  }

  #cached(query: PodQuery): Promise<PodFacts[]> {
    const { clock } = this.#options;
    const key = JSON.stringify(query);
    const known = this.#cache.get(key);
    if (known && clock.elapsed() - known.at < CACHE_MS) return known.pods;
    if (this.#cache.size >= MAX_CACHED) this.#cache.clear();
    const pods = withDeadline(clock, DEADLINE_MS, this.#list(query)).catch(
      () => [],
    );
    this.#cache.set(key, { at: clock.elapsed(), pods });
    return pods;
  }

  async #list(query: PodQuery): Promise<PodFacts[]> {
    const { gateway, cluster, project, signal } = this.#options;
    const options = { ...query, limit: MAX_PODS, signal };
    const { items } = readPage(await gateway.list(cluster, 'pods', options));
    return items.flatMap(item => project('pods', item) ?? []);
  }
}
