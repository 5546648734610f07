import {
  VeleroRecordFacts,
  VeleroResult,
} from '@stateful-apps/backstage-plugin-common/internal';
import { objectKey } from '../../watch/store/keys';

type Claim = VeleroRecordFacts['claim'];
type Kept = Pick<VeleroRecordFacts, 'claim' | 'result'>;

/** The records of one PVC. `uids[i]` has `results[i]`. */
interface Entry {
  claim: Claim;
  uids: string[];
  results: VeleroResult[];
}

/** The records of a Backup arrive together, so a small table finds the equal results. */
const MAX_SHARED = 500;

/**
 * The records of one resource in one of Velero's namespaces. Any of them can become
 * the newest copy of a lost PVC, so all are kept, each as a UID and a shared result.
 */
export class VeleroRecords {
  readonly #byRecord = new Map<string, Entry>();
  readonly #byClaim = new Map<string, Entry>();
  readonly #byName = new Map<string, Entry[]>();
  readonly #counts = new Map<string, number>();
  readonly #shared = new Map<string, VeleroResult>();

  /** @param onChange - Gets each record that is added or removed. */
  constructor(private readonly onChange: (record: Kept) => void) {}

  /** The records of every PVC that had this name, and of the PVC with this UID. */
  of(namespace: string, name: string, uid = ''): Kept[] {
    const own = this.#byClaim.get(uid);
    const named = this.#byName.get(objectKey(namespace, name)) ?? [];
    return [...new Set(own ? [own, ...named] : named)].flatMap(
      ({ claim, results }) => results.map(result => ({ claim, result })),
    );
  }

  /** How many records a Backup has. */
  count(backupKey: string): number {
    return this.#counts.get(backupKey) ?? 0;
  }

  put({ uid, claim, result: given }: Kept & { uid: string }): void {
    if (!claim.uid) return;
    const key = JSON.stringify(given);
    const before = this.#byRecord.get(uid);
    const isSame =
      before?.claim.uid === claim.uid &&
      JSON.stringify(before.results[before.uids.indexOf(uid)]) === key;
    if (isSame) return;
    this.remove(uid);
    if (this.#shared.size >= MAX_SHARED) this.#shared.clear();
    const result = this.#shared.get(key) ?? given;
    this.#shared.set(key, result);
    const entry = this.#byClaim.get(claim.uid) ?? this.#open(claim);
    // Unlike `push`, `concat` reserves no room.
    entry.uids = entry.uids.concat(uid);
    entry.results = entry.results.concat(result);
    this.#byRecord.set(uid, entry);
    this.#note({ claim, result }, 1);
  }

  remove(uid: string): void {
    const entry = this.#byRecord.get(uid);
    if (!entry) return;
    const { claim, uids, results } = entry;
    const index = uids.indexOf(uid);
    uids.splice(index, 1);
    const [result] = results.splice(index, 1);
    this.#byRecord.delete(uid);
    if (uids.length === 0) {
      const key = objectKey(claim.namespace, claim.name);
      const others = this.#byName.get(key)!.filter(it => it !== entry);
      if (others.length > 0) this.#byName.set(key, others);
      else this.#byName.delete(key);
      this.#byClaim.delete(claim.uid);
    }
    this.#note({ claim, result }, -1);
  }

  /** Removes all other records, as after a list. */
  retain(uids: Pick<ReadonlySet<string>, 'has'>): void {
    for (const uid of this.#byRecord.keys())
      if (!uids.has(uid)) this.remove(uid);
  }

  #open(claim: Claim): Entry {
    const entry = { claim, uids: [], results: [] };
    const key = objectKey(claim.namespace, claim.name);
    this.#byClaim.set(claim.uid, entry);
    this.#byName.set(key, (this.#byName.get(key) ?? []).concat(entry));
    return entry;
  }

  #note(record: Kept, change: number): void {
    const { backupKey } = record.result;
    const count = this.count(backupKey) + change;
    if (count > 0) this.#counts.set(backupKey, count);
    else this.#counts.delete(backupKey);
    this.onChange(record);
  }
}
