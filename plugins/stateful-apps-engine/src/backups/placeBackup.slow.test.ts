import * as fc from 'fast-check';
import {
  ConsulModel,
  ModelOptions,
} from '../status/records/__testUtils__/ConsulModel';
import { bringsLossBack, recoveryOffer } from './loss';
import { marksOfBackup, marksOfUpload } from './lossBeforeBackup';
import { lossAfterRestore, originOf, placeRestored } from './placeBackup';
import { expiredBackups } from './retention';

const POLICY = { last: 1, daily: 0, weekly: 0, safetyDays: 0 };
const STEPS = [
  'back-up',
  'lose',
  'restore',
  'offer',
  'upload',
  'undo',
  'accept',
  'restart',
  'silence',
] as const;

/** Calls the engine as the backend does, and knows the data of Consul and of each backup. */
class Sequence {
  readonly #consul: ConsulModel;
  #expected = 'original';
  /** Newest first. `data` and `lacks` are the truth, which the engine never reads. */
  #backups: any[] = [];
  #restored?: any;

  constructor(private readonly id: ModelOptions['id']) {
    this.#consul = new ConsulModel({ id }).observe();
    this.#save('schedule');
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

  play(type: (typeof STEPS)[number], position: number): void {
    const consul = this.#consul;
    const backups = this.#backups;
    const steps: Record<typeof type, () => unknown> = {
      'back-up': () => this.#save('schedule'),
      upload: () => this.#save('upload'),
      // A shorter log shows a loss without a cluster ID.
      lose: () => {
        consul.loseAll({ index: 20 }).observe().index = 50;
      },
      restore: () => this.#restore(backups[position % backups.length]),
      offer: () => {
        const id = this.#offer()?.backupId;
        this.#restore(backups.find(it => it.id === id));
      },
      undo: () => this.#restore(backups.find(it => it.trigger === 'safety')),
      accept: () => {
        if (consul.record?.lost) this.#expected = consul.accept().data;
      },
      restart: () => consul.resume(),
      silence: () => {
        consul.distort = probe =>
          Object.assign(probe, { leader: undefined, clusterId: undefined });
        consul.observe().distort = () => {};
      },
    };
    steps[type]();
    this.#check();
  }

  #check(): void {
    const offer = this.#offer();
    const { reason, sentence } = this.#consul.verdict();
    const isDoubt = (text: string): boolean =>
      this.id !== 'random' && text.includes('unknown whether');
    const offered = this.#backups.find(it => it.id === offer?.backupId);
    if (offer && !isDoubt(offer.message) && offered.data !== this.#expected)
      throw new Error('The offered backup lacks the lost data.');
    const isMissing = this.#consul.data !== this.#expected;
    if (isMissing && reason !== 'RecreatedEmpty')
      throw new Error('Missing data is not reported.');
    if (!isMissing && reason === 'RecreatedEmpty' && !isDoubt(sentence))
      throw new Error('Present data is reported as lost.');
  }
}

it.each(['random', 'pinned', 'none'] as const)(
  'follows the data through any sequence (ID: %s)',
  async id => {
    const step = fc.tuple(fc.constantFrom(...STEPS), fc.nat(20));
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 14, size: 'max' }), steps => {
        const sequence = new Sequence(id);
        for (const it of steps)
          expect(() => sequence.play(...it)).not.toThrow();
      }),
      { seed: 7, numRuns: 100, endOnFailure: true },
    );
  },
  300_000,
);
