import {
  groupBy,
  RetainedContent,
  RetainedSnapshot,
  SnapshotContentFacts,
  VolumeSnapshotFacts,
} from '../../common';

/** The contents of one set are created within this time. */
const SET_MS = 10 * 60_000;
const MAX_SET_NAME = 63;

/** Finds a VolumeSnapshot of the contents' namespace. */
type SnapshotNamed = (name: string) => VolumeSnapshotFacts | undefined;

const createdAt = ({ creationTimestamp = '' }: SnapshotContentFacts) =>
  Date.parse(creationTimestamp);

/** What identifies a snapshot in the storage. @internal */
export function handleOf({ driver, handle }: SnapshotContentFacts): string {
  return JSON.stringify([driver, handle]);
}

/** Whether an import and a content name each other. Anyone can name a content in a VolumeSnapshot. @internal */
export function isImportOf(
  snapshot: VolumeSnapshotFacts,
  content: SnapshotContentFacts,
): boolean {
  return (
    snapshot.isBound === true &&
    snapshot.importedFrom === content.name &&
    content.snapshot.uid === snapshot.uid
  );
}

/** The snapshots in the storage that a namespace's contents retain without a VolumeSnapshot, newest first. @internal */
export function findRetained(
  contents: readonly SnapshotContentFacts[],
  snapshotNamed: SnapshotNamed,
): RetainedContent[] {
  const isInUse = ({ snapshot: { name, uid } }: SnapshotContentFacts) => {
    const found = snapshotNamed(name);
    return found?.uid === uid && !found?.deletionTimestamp;
  };
  const bound = contents
    .filter(it => it.handle && it.snapshot.uid && !it.deletionTimestamp)
    .sort((a, b) => createdAt(a) - createdAt(b));
  return groupBy(bound, handleOf)
    .filter(same => same.some(it => it.isRetained && it.isReady))
    .filter(same => !same.some(isInUse))
    .map(same => ({
      content: same[0],
      // A content binds only once, so each further import needs another name.
      importName: `imported-${same.at(-1)!.uid}`,
    }))
    .reverse();
}

/** Splits the name of a snapshot, `<pvc>-<set>`, which is all that its content keeps of either. @internal */
export function splitSnapshotName(
  name: string,
  isClaim: (name: string) => boolean,
): { claim: string; set: string } | undefined {
  for (
    let at = name.lastIndexOf('-');
    at > 0;
    at = name.lastIndexOf('-', at - 1)
  ) {
    const claim = name.slice(0, at);
    if (isClaim(claim)) return { claim, set: name.slice(at + 1) };
  }
  return undefined;
}

/** A name can have been used for several sets, whose snapshots must not mix. */
function separateSets(all: RetainedSnapshot[]): RetainedSnapshot[][] {
  return groupBy(all, it => it.set).flatMap(namesakes => {
    const sets: RetainedSnapshot[][] = [];
    for (const each of namesakes) {
      const last = sets.at(-1);
      const isPart =
        last?.every(it => it.claim !== each.claim) &&
        createdAt(last[0].content) - createdAt(each.content) < SET_MS;
      if (isPart) last!.push(each);
      else sets.push([each]);
    }
    return sets;
  });
}

/**
 * Gives retained or recorded contents the PVCs and sets of one app, and omits the rest.
 * A set is numbered if its import would collide with another.
 *
 * @internal
 */
export function nameRetained(
  retained: readonly RetainedContent[],
  isClaim: (name: string) => boolean,
  snapshotNamed: SnapshotNamed,
): RetainedSnapshot[] {
  const all = [...retained]
    .sort((a, b) => createdAt(b.content) - createdAt(a.content))
    .flatMap(it => {
      const { content, recorded } = it;
      const origin =
        recorded ?? splitSnapshotName(content.snapshot.name, isClaim);
      return origin && isClaim(origin.claim)
        ? { ...it, ...origin, takenAt: content.takenAt }
        : [];
    });
  const used = new Set<string>();
  return separateSets(all)
    .flatMap(members => {
      const isTaken = (name: string) =>
        used.has(name) ||
        members.some(({ claim }) => {
          const found = snapshotNamed(`${claim}-${name}`);
          return found && !found.deletionTimestamp;
        });
      const [{ set: original }] = members;
      let set = original.slice(-MAX_SET_NAME);
      for (let count = 2; isTaken(set); count += 1)
        set = `${original}-${count}`.slice(-MAX_SET_NAME);
      used.add(set);
      return members.map(it => ({ ...it, set }));
    })
    .sort((a, b) => (b.takenAt ?? '').localeCompare(a.takenAt ?? ''));
}
