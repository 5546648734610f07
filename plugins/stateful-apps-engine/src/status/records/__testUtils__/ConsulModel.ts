import { loadFixture } from '../../../__fixtures__';
import {
  ANNOTATION_ACCEPTED_LOSS,
  AppInputs,
  ConsulProbe,
  RaftRecord,
} from '../../../common';
import { assessApp } from '../../assessApp';
import { nextRaftRecord } from '../nextRaftRecord';

export interface ModelOptions {
  id?: 'random' | 'pinned' | 'none';
  hasFixedNodeIds?: boolean;
}

const BASE = loadFixture('consul-persistent-healthy');
const PROBES = BASE.pods.map(pod => BASE.probes.get(pod.uid) as ConsulProbe);
const ALL = [0, 1, 2];

/** Three Consul servers on PVCs whose data is known, and one backend's record of them. */
export class ConsulModel {
  /** The cluster that first wrote the present data. */
  data = 'original';
  term = 2;
  index = 100;
  record?: RaftRecord;
  /** Changes each probe before the backend gets it. */
  distort: (probe: ConsulProbe, ordinal: number) => void = () => {};
  /** What the watches show instead of the truth. */
  fault?: (inputs: AppInputs) => Partial<AppInputs>;
  rebuilt?: AppInputs['rebuild'];
  emptied?: AppInputs['emptied'];
  #ms = Date.parse(BASE.now);
  #count = 0;
  #moves = 0;
  #acceptedAt?: string;
  readonly #servers = ALL.map(() => ({ pod: 0, disk: 0, startedAt: BASE.now }));

  constructor(private readonly options: ModelOptions = {}) {}

  /** Each call is a minute later. */
  #tick(): string {
    this.#ms += 60_000;
    return new Date(this.#ms).toISOString();
  }

  #nodeId(ordinal: number): string {
    const { disk } = this.#servers[ordinal];
    return `${this.options.hasFixedNodeIds ? 0 : disk}-${ordinal}`;
  }

  #start(ordinals: number[], keepsPvc: boolean): void {
    const startedAt = this.#tick();
    for (const ordinal of ordinals) {
      const pod = ++this.#count;
      const disk = keepsPvc ? this.#servers[ordinal].disk : pod;
      this.#servers[ordinal] = { pod, disk, startedAt };
    }
  }

  /** Replaces pods while the data survives, with an election. */
  replace(ordinals: number[], keepsPvc = false): this {
    this.#start(ordinals, keepsPvc);
    this.term += 1;
    this.index += 3;
    return this;
  }

  replaceInTurn(): this {
    for (const ordinal of ALL) this.replace([ordinal]);
    return this;
  }

  /** As another tool does it: the same files, under new PVCs. */
  move(): this {
    this.#moves += 1;
    return this.replace(ALL, true);
  }

  loseAll({ term = 2, index = 20 } = {}): this {
    this.#start(ALL, false);
    return Object.assign(this, { data: `empty-${this.#count}`, term, index });
  }

  /** As the backend records it when it sees `AllLost`. */
  seeAllLost(): this {
    this.record = { ...this.record!, allLostAt: this.#tick() };
    return this;
  }

  restore({ data, index }: { data: string; index: number }): this {
    return Object.assign(this, {
      data,
      index: Math.max(index, this.index) + 1,
    });
  }

  /** @param whileEmpty - runs between the new cluster's start and the restore. */
  rebuild(whileEmpty: () => void = () => {}): this {
    const saved = { data: this.data, index: this.index };
    const nodeIds = ALL.map(ordinal => this.#nodeId(ordinal));
    const approvedAt = this.#tick();
    this.loseAll();
    whileEmpty();
    this.restore(saved);
    const setUid = BASE.statefulSet.uid;
    this.rebuilt = { setUid, nodeIds, approvedAt, verifiedAt: this.#tick() };
    return this;
  }

  accept(): this {
    this.#acceptedAt = this.#tick();
    return this;
  }

  /** The record as a restarted backend loads it. */
  resume(): this {
    this.record = {
      ...JSON.parse(JSON.stringify(this.record)),
      isResumed: true,
    };
    return this;
  }

  observe(): this {
    this.record = nextRaftRecord(this.record, this.inputs());
    return this;
  }

  verdict() {
    return assessApp({ ...this.inputs(), raft: this.record }, 1).verdict;
  }

  inputs(): AppInputs {
    const now = this.#tick();
    const pods = BASE.pods.map((pod, ordinal) => ({
      ...pod,
      uid: `pod-${ordinal}-${this.#servers[ordinal].pod}`,
      containers: pod.containers.map(it => ({
        ...it,
        startedAt: this.#servers[ordinal].startedAt,
      })),
    }));
    const annotations = this.#acceptedAt
      ? { [ANNOTATION_ACCEPTED_LOSS]: this.#acceptedAt }
      : {};
    return {
      ...BASE,
      now,
      statefulSet: { ...BASE.statefulSet, annotations },
      pods,
      claims: BASE.claims.map(it => ({
        ...it,
        uid: `${it.name}-${this.#servers[Number(it.name.at(-1))].disk}-${this.#moves}`,
        ...(this.#moves > 0 && { hasDataSource: true }),
      })),
      probes: new Map(
        pods.map(({ uid }, ordinal) => [uid, this.#probe(ordinal, uid, now)]),
      ),
      rebuild: this.rebuilt,
      emptied: this.emptied,
      ...this.fault?.(BASE),
    };
  }

  #probe(ordinal: number, podUid: string, at: string): ConsulProbe {
    const probe: ConsulProbe = JSON.parse(
      ALL.reduce(
        (text, it) => text.replaceAll(PROBES[it].nodeId!, this.#nodeId(it)),
        JSON.stringify(PROBES[ordinal]),
      ),
    );
    const { term, index } = this;
    const ids = { random: this.data, pinned: 'pinned', none: undefined };
    Object.assign(probe, {
      podUid,
      at,
      clusterId: ids[this.options.id ?? 'random'],
      config: { ...probe.config, dataDir: '/consul/data' },
    });
    Object.assign(probe.raft!, {
      term,
      lastLogTerm: term,
      lastLogIndex: index,
      commitIndex: index,
      appliedIndex: index,
    });
    for (const it of [
      ...probe.raftServers!,
      ...(probe.autopilot?.servers ?? []),
    ])
      it.lastIndex = index;
    this.distort(probe, ordinal);
    return probe;
  }
}
