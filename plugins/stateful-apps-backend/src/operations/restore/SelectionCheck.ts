import {
  AppRef,
  BackupView,
  KeySelection,
  RepairPlan,
} from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { planWithoutSteps } from '@stateful-apps/engine/operations';
import { once } from 'node:events';
import { digestSnapshot } from '../../consulBackups/archive/contents';
import { RestoreSource } from '../../consulBackups/types';
import { Clock } from '../../lib/clock';
import { describeEmptySelection } from './checkKeys';

/** A large backup holds up the plan no longer. */
const TIMEOUT_MS = 5_000;

/** The reading outlasts that limit, so that a later plan has the answer. */
const READ_MS = 10 * 60_000;

/** An open dialog polls its plan. A result is reused for this multiple of the time that it took. */
const REUSE_FACTOR = 10;

/** Each reading holds the selected keys in memory, and any reader can request a plan. */
const MAX_READINGS = 2;

const NOT_CHECKED =
  'Whether any key matches the selection. The restore checks that before it changes anything.';

/** Refuses the plan of a restore whose selection matches no key, such as a mistyped prefix. */
export class SelectionCheck {
  /** A result is `undefined` if it is unknown, and has no `until` while it is read. */
  readonly #results = new Map<
    string,
    { isEmpty: Promise<boolean | undefined>; until?: number }
  >();

  constructor(
    private readonly clock: Pick<Clock, 'elapsed'>,
    private readonly source?: Pick<RestoreSource, 'repository' | 'readLive'>,
  ) {}

  async addTo(
    plan: RepairPlan,
    inputs: AppInputs,
    backup: BackupView,
  ): Promise<RepairPlan> {
    const [selection] = plan.steps.flatMap(({ action }) =>
      action?.type === 'restore-keys'
        ? { keys: action.keys, prefix: action.prefix }
        : [],
    );
    if (!selection) return plan;
    const isEmpty = await Promise.race([
      this.#reuseOrRead(inputs.ref, backup, selection),
      once(AbortSignal.timeout(TIMEOUT_MS), 'abort').then(() => undefined),
    ]);
    if (isEmpty === undefined)
      return { ...plan, notChecked: [...(plan.notChecked ?? []), NOT_CHECKED] };
    if (!isEmpty) return plan;
    const sentence = describeEmptySelection(selection);
    const guards = plan.guards.map(it =>
      it.guard === 'Applies'
        ? { guard: it.guard, outcome: 'fail' as const, sentence, evidence: [] }
        : it,
    );
    return { ...planWithoutSteps(inputs, guards), backup: plan.backup };
  }

  async #reuseOrRead(
    ref: AppRef,
    backup: BackupView,
    selection: KeySelection,
  ): Promise<boolean | undefined> {
    const now = this.clock.elapsed();
    let readings = 0;
    for (const [key, { until }] of this.#results) {
      if (until === undefined) readings += 1;
      else if (until <= now) this.#results.delete(key);
    }
    const key = JSON.stringify([ref, backup.id, selection]);
    if (!this.#results.has(key) && readings < MAX_READINGS) {
      // The run reports a damaged backup or a missing leader.
      const isEmpty = this.#read(ref, backup, selection)
        .catch(() => undefined)
        .finally(() => {
          const end = this.clock.elapsed();
          const until = end + REUSE_FACTOR * (end - now);
          this.#results.set(key, { isEmpty, until });
        });
      this.#results.set(key, { isEmpty });
    }
    return this.#results.get(key)?.isEmpty;
  }

  /** Consul has to write a snapshot only if the backup has no such key. */
  async #read(
    ref: AppRef,
    backup: BackupView,
    selection: KeySelection,
  ): Promise<boolean | undefined> {
    if (!this.source) return undefined;
    const options = { signal: AbortSignal.timeout(READ_MS) };
    const lacksKeys = async (bytes: AsyncIterable<Uint8Array>) =>
      (await digestSnapshot(bytes, selection)).records.keys.size === 0;
    return (
      (await lacksKeys(this.source.repository.read(backup, options))) &&
      lacksKeys(this.source.readLive(ref, options))
    );
  }
}
