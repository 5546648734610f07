import { annotated, chartApp } from '../../__testUtils__/chartApp';
import {
  ANNOTATION_ACCEPTED_LOSS,
  AppInputs,
  RepairAction,
  RepairRequest,
} from '../../common';
import { overviewOf } from '../../recommendations/advise';
import { assessApp } from '../../status/assessApp';
import { createContext } from '../../status/createContext';
import { nextHistory } from '../../status/history/history';
import { nextClaimRecord } from '../../status/losses/findLosses';
import { planRepair } from '../plan/planRepair';
import { withSnapshots } from './withSnapshots';

const GIB = 2 ** 30;

/** The writes on a volume, oldest first. Later writes have higher numbers. */
export type Data = readonly number[];

/**
 * An app that knows where its bytes are, and carries out the actions of real plans.
 * Its replicas copy in the worst way: the newest write wins, wherever it comes
 * from, and empty replicas that start together outvote as many others.
 */
export class RestoredApp {
  replicas = 0;
  /** What the watches show instead of the truth. */
  fault?: (model: AppInputs) => Partial<AppInputs>;
  /** The data of each PVC and each snapshot, by name. */
  readonly data = new Map<string, Data>();
  readonly #model: any;
  readonly #claims = new Map<string, any>();
  readonly #pods = new Map<number, any>();
  #snapshots: any[] = [];
  #memory: any = { history: [], incarnations: {} };
  #record;
  #count = 0;
  #now = Date.parse('2026-11-22T10:00:00Z');

  /** @param replication - What the annotation states. Only `primary` copies. */
  constructor(
    replicas: number,
    private readonly replication?: string,
  ) {
    const metadata = replication && annotated('replication', replication);
    this.#model = withSnapshots(chartApp({ replicas: 5, metadata }));
    this.scale(replicas);
  }

  /** The data of each running replica. */
  get served(): Data[] {
    const ordinals = [...this.#pods.keys()].sort();
    return ordinals.map(it => this.data.get(`data-db-${it}`)!);
  }

  inputs(): AppInputs {
    const { statefulSet: set, persistentVolumes, snapshots } = this.#model;
    const { replicas } = this;
    const claims = [...this.#claims.values()];
    return {
      ...this.#model,
      ...this.#memory,
      now: this.#time(),
      statefulSet: {
        ...set,
        replicas,
        status: { ...set.status, replicas, readyReplicas: replicas },
      },
      pods: [...this.#pods.values()],
      claims,
      persistentVolumes: claims.map(({ name, uid, volumeName }) => ({
        ...persistentVolumes[0],
        pinnedToNodes: undefined,
        name: volumeName,
        claim: { namespace: 'course', name, uid },
      })),
      snapshots: { ...snapshots, items: this.#snapshots },
      autoscalers: [],
      claimRecord: this.#record,
      ...this.fault?.(this.#model),
    };
  }

  view() {
    return { ...assessApp(this.inputs(), 1), ...overviewOf(this.inputs()) };
  }

  plan(request: RepairRequest) {
    return planRepair(this.inputs(), request)!;
  }

  /** @returns whether the prechecks passed. */
  operate(request: RepairRequest): boolean {
    const { refusedBy, steps } = this.plan(request);
    if (refusedBy) return false;
    for (const { action } of steps) this.#perform(action!);
    return true;
  }

  write(): void {
    const id = ++this.#count;
    for (const ordinal of this.#pods.keys()) {
      const name = `data-db-${ordinal}`;
      this.data.set(name, [...this.data.get(name)!, id]);
    }
    this.#observe();
  }

  /** Takes a set of the running replicas, and returns its name. */
  snapshot(isScheduled = false): string {
    const set = `set-${++this.#count}`;
    const at = this.#time();
    for (const claim of [...this.#pods.keys()].map(it => `data-db-${it}`)) {
      const name = `${claim}-${set}`;
      this.data.set(name, this.data.get(claim)!);
      this.#snapshots.push({
        ...this.#model.snapshots.items[0],
        ...{ name, uid: name, claim, set, takenAt: at, creationTimestamp: at },
        ...(isScheduled && {
          auto: {
            claimUid: this.#claims.get(claim).uid,
            setSize: this.#pods.size,
          },
        }),
      });
    }
    this.#observe();
    return set;
  }

  /** As `kubectl scale` does it, without a plan. */
  scale(replicas: number): void {
    this.replicas = replicas;
    for (const ordinal of [...this.#pods.keys()])
      if (ordinal >= replicas) this.#pods.delete(ordinal);
    this.#observe();
    this.#start();
  }

  acceptLoss(): void {
    const { at } = this.view().loss ?? {};
    if (at) this.#model.statefulSet.annotations[ANNOTATION_ACCEPTED_LOSS] = at;
    this.#observe();
  }

  annotate(key: string, value: string): void {
    this.#model.statefulSet.annotations[key] = value;
    this.#observe();
  }

  /** Gives a replica a PVC that another tool has filled. */
  replace(name: string, data: Data, fields: object): void {
    this.#remove(name);
    this.#add(name, data, fields);
    this.#start();
  }

  /** Lets the backend see the app once more. */
  wait(): void {
    this.#observe();
  }

  expand(): void {
    for (const ordinal of this.#pods.keys())
      this.#claims.get(`data-db-${ordinal}`).actualBytes += GIB;
  }

  /** Deletes PVCs together with their pods. */
  lose(...names: string[]): void {
    for (const name of names) this.#remove(name);
    this.#observe();
    this.#start();
  }

  #time(): string {
    return new Date(this.#now).toISOString();
  }

  #remove(name: string): void {
    this.#claims.delete(name);
    this.data.delete(name);
    this.#pods.delete(Number(name.replace('data-db-', '')));
  }

  #add(name: string, data: Data, fields = {}): void {
    const uid = `${++this.#count}-0000`;
    this.data.set(name, data);
    this.#claims.set(name, {
      ...this.#model.claims[0],
      volumeName: `pvc-${uid}`,
      ...fields,
      ...{ name, uid, creationTimestamp: this.#time() },
    });
  }

  #start(): void {
    const isServing = this.served.some(it => it.length > 0);
    for (let ordinal = 0; ordinal < this.replicas; ordinal++) {
      if (this.#pods.has(ordinal)) continue;
      const name = `data-db-${ordinal}`;
      if (!this.#claims.has(name)) this.#add(name, []);
      this.#pods.set(ordinal, {
        ...this.#model.pods[ordinal],
        uid: `pod-${++this.#count}`,
        owner: { kind: 'StatefulSet', name: 'db', uid: 'db' },
        creationTimestamp: this.#time(),
      });
    }
    const filled = this.served.filter(it => it.length > 0);
    const [newest] =
      isServing || 2 * filled.length > this.replicas
        ? filled.sort((a, b) => b.at(-1)! - a.at(-1)!)
        : [[]];
    if (this.replication === 'primary')
      for (const ordinal of this.#pods.keys())
        this.data.set(`data-db-${ordinal}`, newest ?? []);
    this.#observe();
  }

  #perform(action: RepairAction): void {
    if (action.type === 'change-set' && 'replicas' in action.change)
      this.scale(action.change.replicas);
    if (action.type === 'delete-claim') this.lose(action.claim);
    if (action.type !== 'swap-volumes') return;
    this.replicas = action.scaleTo ?? this.replicas;
    for (const swap of action.swaps) {
      const { claim, source, kept, labels, keptMetadata } = swap;
      const { name = source } = (swap.staging as any)?.spec.dataSourceRef ?? {};
      const [old, aside] = [claim, source].map(it => this.#claims.get(it));
      if (swap.volume)
        this.#add(kept, this.data.get(claim)!, { ...old, ...keptMetadata });
      this.#remove(claim);
      if (source)
        this.#add(claim, this.data.get(name)!, {
          ...(aside ?? { volumeName: `pvc-restored-${this.#count}` }),
          labels,
        });
      if (aside) this.#remove(source);
    }
    this.scale(this.replicas);
  }

  /** Remembers what the backend would, and lets an hour pass. */
  #observe(): void {
    const { incarnations, changes } = nextHistory(
      this.#memory.incarnations,
      this.inputs(),
    );
    this.#memory = {
      incarnations,
      history: [...this.#memory.history, ...changes],
    };
    const record = nextClaimRecord(createContext(this.inputs()), true);
    // Each step is a restart: only what is stored lasts.
    this.#record = record && JSON.parse(JSON.stringify(record));
    this.#now += 3_600_000;
  }
}
