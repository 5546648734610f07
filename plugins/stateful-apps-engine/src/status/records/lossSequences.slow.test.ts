import * as fc from 'fast-check';
import { ConsulModel, ModelOptions } from './__testUtils__/ConsulModel';

const ordinal = fc.nat(2);
const step = fc.record({
  isObserved: fc.boolean(),
  event: fc.oneof(
    fc.record({ type: fc.constant('write'), entries: fc.nat(400) }),
    fc.record({
      type: fc.constant('replace'),
      ordinal,
      keepsPvc: fc.boolean(),
    }),
    fc.record({ type: fc.constant('repair-in-place'), ordinal }),
    fc.record({
      type: fc.constant('lose-all'),
      seesAllLost: fc.boolean(),
      term: fc.integer({ min: 2, max: 12 }),
      index: fc.integer({ min: 10, max: 900 }),
    }),
    fc.record({ type: fc.constant('restore'), backup: fc.nat() }),
    fc.record({
      type: fc.constantFrom(
        'replace-in-turn',
        'restart-all',
        'rebuild',
        'back-up',
        'accept',
        'restart-backend',
      ),
    }),
  ),
});

/** Plays events, and knows which data the users expect. */
class Sequence {
  readonly consul: ConsulModel;
  wanted = 'original';
  /** Set from a loss until the backend has seen the emptied cluster. */
  #isLossUnseen = false;
  /** Set if data returned to a cluster whose emptiness the backend never saw. */
  #mayKeepLoss = false;
  #isCurrent = true;
  #seen = { term: 2, index: 100, hasAllLost: false };
  readonly #backups = [
    { data: 'original', index: 100 },
    { data: 'foreign', index: 50 },
  ];

  constructor(private readonly options: ModelOptions) {
    this.consul = new ConsulModel(options).observe();
  }

  get #isLost(): boolean {
    return this.consul.data !== this.wanted;
  }

  play({ event, isObserved }): void {
    const { consul } = this;
    const isWatching = isObserved && this.#isCurrent;
    const others = [0, 1, 2].filter(it => it !== event.ordinal);
    const events = {
      write: () => (consul.index += event.entries),
      replace: () => consul.replace([event.ordinal], event.keepsPvc),
      'repair-in-place': () => consul.replace(others),
      'replace-in-turn': () => consul.replaceInTurn(),
      'restart-all': () => consul.replace([0, 1, 2], true),
      'restart-backend': () => consul.resume(),
      'back-up': () =>
        this.#backups.push({ data: consul.data, index: consul.index }),
      rebuild: () => consul.rebuild(() => isWatching && consul.observe()),
      'lose-all': () => {
        if (event.seesAllLost && this.#isCurrent) {
          consul.seeAllLost();
          this.#seen.hasAllLost = true;
        }
        consul.loseAll(event);
        this.#isLossUnseen = true;
      },
      restore: () => this.#restore(event.backup, isWatching),
      accept: () => {
        if (!consul.record?.lost || this.#isLossUnseen) return;
        this.wanted = consul.accept().data;
      },
    };
    events[event.type]();
    this.#isCurrent = isObserved;
    if (isObserved) this.check();
  }

  #restore(position: number, isWatching: boolean): void {
    const { consul } = this;
    const backup = this.#backups[position % this.#backups.length];
    const isForeign = backup.data !== this.wanted;
    if (isForeign && (!isWatching || this.#mayKeepLoss)) return;
    if (!this.#isLost) this.wanted = backup.data;
    if (this.#isLossUnseen) this.#mayKeepLoss = true;
    consul.restore(backup);
  }

  /** The cases of "RecreatedEmpty" in docs/failure-modes.md. */
  #isUndetectable(): boolean {
    const { id, hasFixedNodeIds } = this.options;
    const { term, index, hasAllLost } = this.#seen;
    const { consul } = this;
    if (id === 'random') return false;
    if (hasFixedNodeIds) return true;
    const wasRebuilt = id === 'pinned' && consul.rebuilt !== undefined;
    return (
      consul.index >= index &&
      (wasRebuilt || (!hasAllLost && consul.term > term))
    );
  }

  check(): void {
    const { consul } = this;
    const isReported = consul.observe().record?.lost !== undefined;
    if (!isReported) {
      if (this.#isLossUnseen && this.#isUndetectable())
        this.wanted = consul.data;
      this.#mayKeepLoss = false;
      if (this.#isLost) throw new Error('Lost data is not reported.');
    } else if (
      this.options.id === 'random' &&
      !this.#isLost &&
      !this.#mayKeepLoss
    ) {
      throw new Error('Intact data is reported as lost.');
    }
    this.#isLossUnseen = false;
    this.#seen = { term: consul.term, index: consul.index, hasAllLost: false };
  }
}

it.each(['random', 'pinned', 'none'] as const)(
  'reports the losses of any sequence (ID: %s)',
  async id => {
    const steps = fc.array(step, { maxLength: 14, size: 'max' });
    await fc.assert(
      fc.property(fc.boolean(), steps, (hasFixedNodeIds, played) => {
        const sequence = new Sequence({ id, hasFixedNodeIds });
        for (const each of played) sequence.play(each);
        sequence.check();
        const { consul } = sequence;
        expect(consul.verdict().reason === 'RecreatedEmpty').toBe(
          consul.record?.lost !== undefined,
        );
      }),
      { numRuns: 1_000 },
    );
  },
  300_000,
);
