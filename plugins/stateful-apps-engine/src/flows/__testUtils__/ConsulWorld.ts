import {
  ConsulModel,
  ModelOptions,
} from '../../status/records/__testUtils__/ConsulModel';
import { bringsLossBack, recoveryOffer } from '../../backups/loss';
import { marksOfBackup, marksOfUpload } from '../../backups/lossBeforeBackup';
import {
  lossAfterRestore,
  originOf,
  placeRestored,
} from '../../backups/placeBackup';
import { expiredBackups } from '../../backups/retention';
import { overviewOf } from '../../recommendations/advise';
import { World } from './World';

const POLICY = { last: 1, daily: 0, weekly: 0, safetyDays: 0 };

/** Calls the engine as the backend does, and knows the data of Consul and of each backup. */
export class ConsulWorld implements World {
  readonly events = [
    ...['write', 'copy', 'lose', 'restore', 'take the offer', 'upload'],
    ...['undo', 'accept', 'move', 'silence'],
  ];
  readonly #consul: ConsulModel;
  #expected = 'original';
  /** Newest first. `data` and `lacks` are the truth, which the engine never reads. */
  #backups: any[] = [];
  #restored?: any;

  constructor(private readonly id: ModelOptions['id']) {
    this.#consul = new ConsulModel({ id }).observe();
    this.#save('schedule');
  }

  get isMissing(): boolean {
    return this.#consul.data !== this.#expected;
  }

  #facts() {
    return { ...this.#consul.observe().inputs(), raft: this.#consul.record };
  }

  #offer() {
    return recoveryOffer(this.#facts(), this.#consul.verdict(), this.#backups);
  }

  #save(trigger: string): void {
    const inputs = this.#facts();
    const { data, index } = this.#consul;
    const [{ nodeId, clusterId }] = inputs.probes.values() as Iterable<any>;
    const snapshot = { nodeId, clusterId, index };
    const backups = this.#backups;
    const isUpload = trigger === 'upload';
    const { afterLossAt, isDuringLoss, lostClusterId } = isUpload
      ? (marksOfUpload(clusterId, inputs.raft) ??
        originOf({ clusterId }, backups) ??
        {})
      : marksOfBackup({ inputs, snapshot, backups, restored: this.#restored });
    backups.unshift({
      ...{ id: inputs.now, createdAt: inputs.now, trigger, data },
      ...{ setUid: inputs.statefulSet.uid, owners: [], counts: { keys: 1 } },
      ...{ afterLossAt, isDuringLoss, lostClusterId },
      snapshot: { sha256: inputs.now },
      consul: { clusterId, index, nodeIds: isUpload ? undefined : [nodeId] },
      lacks: isDuringLoss && data !== this.#expected && this.#expected,
    });
    if (trigger === 'safety') return;
    const expired = expiredBackups(backups, POLICY, Date.parse(inputs.now));
    this.#backups = backups.filter(it => !expired.includes(it));
    const has = it => it.data === this.#expected && it.trigger !== 'upload';
    if (backups.some(has) && !this.#backups.some(has))
      throw new Error(
        'Retention deleted the last backup of the expected data.',
      );
  }

  #restore(source: any): void {
    if (!source) return;
    const consul = this.#consul;
    const { isDuringLoss: _, lostClusterId: __, ...rest } = source;
    const planned = lossAfterRestore(source, this.#backups, this.#facts());
    const backup = { ...rest, ...planned };
    this.#save('safety');
    // Without an ID, any backup from during a loss is taken to lack the expected data.
    const isUndo =
      this.id === 'random'
        ? source.lacks === this.#expected
        : source.isDuringLoss;
    if (!isUndo && !consul.record?.lost) this.#expected = source.data;
    const { now: at, statefulSet } = consul
      .restore({ data: source.data, index: source.consul.index })
      .inputs();
    const isDoubtful = backup.holds === 'unknown';
    consul.emptied =
      isDoubtful || bringsLossBack(backup)
        ? {
            ...planned,
            setUid: statefulSet.uid,
            at,
            isDoubtful,
            bringsLoss: bringsLossBack(backup),
          }
        : undefined;
    const facts = this.#facts();
    const ends =
      !bringsLossBack(backup) && placeRestored(backup, facts) === 'expected';
    if (facts.raft?.lost && ends) consul.accept();
    this.#restored = { ...backup, at: consul.inputs().now };
    this.#save('after-repair');
  }

  play(event: string, position: number): void {
    const consul = this.#consul;
    consul.fault = undefined;
    const backups = this.#backups;
    const steps: Record<string, () => unknown> = {
      write: () => (consul.index += 5),
      copy: () => this.#save('schedule'),
      upload: () => this.#save('upload'),
      // A shorter log shows a loss without a cluster ID.
      lose: () => {
        consul.loseAll({ index: 20 }).observe().index = 50;
      },
      restore: () => this.#restore(backups[position % backups.length]),
      'take the offer': () => {
        const id = this.#offer()?.backupId;
        this.#restore(backups.find(it => it.id === id));
      },
      undo: () => this.#restore(backups.find(it => it.trigger === 'safety')),
      accept: () => {
        if (consul.record?.lost) this.#expected = consul.accept().data;
      },
      move: () => consul.move(),
      silence: () => {
        consul.distort = probe =>
          Object.assign(probe, { leader: undefined, clusterId: undefined });
        consul.observe().distort = () => {};
      },
    };
    steps[event]();
  }

  restart(fault?: ConsulModel['fault']): void {
    this.#consul.resume().fault = fault;
  }

  report() {
    const offer = this.#offer();
    const { state, reason, sentence } = this.#consul.verdict();
    // Without an ID of its own, Consul cannot always tell two data apart, and says so.
    const isDoubt = (text: string): boolean =>
      this.id !== 'random' && text.includes('unknown whether');
    const offered = this.#backups.find(it => it.id === offer?.backupId);
    const facts = this.#facts();
    const status = { state: 'ok', lastAt: facts.now } as const;
    const backups = { isScheduled: true, status, location: 'remote' } as const;
    return {
      state,
      protection: overviewOf({ ...facts, backups }).protection.state,
      saysLost: reason === 'RecreatedEmpty' && !isDoubt(sentence),
      ...(offer &&
        !isDoubt(offer.message) && {
          offerHasData: offered.data === this.#expected,
        }),
    };
  }
}
