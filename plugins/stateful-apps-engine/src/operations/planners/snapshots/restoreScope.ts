import {
  createCommand,
  GuardResult,
  listFirst,
  listNames,
  namedClaims,
} from '../../../common';
import { AssessContext, IdentitySlot } from '../../../status/context';
import { identityAt } from '../../../status/contextQueries';
import { mayReplicate } from '../../../status/replication/description';
import { restoreMarkOf } from '../../../status/volumes/restores';
import {
  replicaOfClaim,
  snapshotClassFor,
} from '../../../status/volumes/snapshots';
import { appearsToVote } from '../../../status/workload';
import { OperationCase } from '../../facts/OperationCase';
import { mountedGuard, storageGuard } from '../shared/claimGuards';
import {
  claimsOfOthers,
  copiesAllData,
  findCompleteSet,
} from './otherReplicas';
import {
  knownSnapshots,
  ReplicaClaim,
  replicaClaims,
  replicasOf,
  whyShared,
} from './replicaClaims';
import {
  noSuchSnapshot,
  RestoreSource,
  restoreSources,
  RestoreTarget,
} from './restoreSources';
import { stagingClaim } from './staging';

/** The name of a PVC can end in any number. */
const MAX_REPLICAS = 1000;

/** What a restore covers, and what it leaves out. */
export interface RestoreScope {
  targets: RestoreTarget[];
  /** The replicas that the app has or, at zero, is known to have had. */
  replicas: IdentitySlot[];
  /** Whether the restored data becomes the data of all replicas, because they may copy each other. */
  isWhole: boolean;
  /** The replicas that a set for all of them lacks, above its highest one. They start empty. */
  extras: IdentitySlot[];
  /** The replicas that it lacks below its highest one. */
  gaps: IdentitySlot[];
  /** The PVCs that are set aside without a successor. */
  emptied: ReplicaClaim[];
  /** The PVCs of those replicas that stay as they are. */
  untouched: ReplicaClaim[];
  /** Those of them that the request covers, but the set has no snapshot of. */
  lacking: ReplicaClaim[];
  /** One sentence for each reason why snapshots of the set are not used. */
  unused: string[];
  isQuorum: boolean;
}

/** At zero, neither pods nor PVCs need be left, so the set and the peer list count too. */
function knownReplicas(
  context: AssessContext,
  sources: readonly RestoreSource[],
): IdentitySlot[] {
  const { set } = context;
  const siblings = restoreSources(context).filter(
    it => it.set && it.set === sources[0].set,
  );
  const { ordinal: highest } = replicasOf(
    context,
    [...sources, ...siblings].map(it => replicaOfClaim(set, it.claim)),
  ).at(-1)!;
  const length = Math.min(
    Math.max(set.workload?.peers ?? 0, highest - set.startOrdinal + 1),
    MAX_REPLICAS,
  );
  return replicasOf(
    context,
    Array.from({ length }, (_, index) => set.startOrdinal + index),
  );
}

/** The sources that can be restored on the chosen PVCs, and why the others cannot. */
function matchSources(
  subject: OperationCase<'claimUsers'>,
  sources: readonly RestoreSource[],
  chosen: readonly ReplicaClaim[],
  { ordinal, isOneOfMany }: { ordinal?: number; isOneOfMany: boolean },
): Pick<RestoreScope, 'targets' | 'unused'> {
  const { set } = subject.context;
  const targets: RestoreTarget[] = [];
  const reasons = new Map<string, string[]>();
  for (const source of sources) {
    const claim = chosen.find(it => it.name === source.claim);
    const why = claim
      ? (whyShared(subject, claim) ??
        (isOneOfMany && !claim.template && 'All replicas mount its PVC.'))
      : (namedClaims(set).includes(source.claim) &&
          'The pods only read its PVC.') ||
        (ordinal === undefined
          ? 'The app no longer has that replica, so data that only it had stays unavailable.'
          : 'You chose another replica.');
    if (why) reasons.set(why, [...(reasons.get(why) ?? []), source.name]);
    else if (claim && !targets.some(it => it.name === claim.name))
      targets.push({ ...claim, source });
  }
  const unused = [...reasons].map(
    ([why, names]) => `Not restored: ${listNames(names)}. ${why}`,
  );
  return { targets, unused };
}

/** What the restore means for the replicas that it has no source for. */
function otherReplicas(
  context: AssessContext,
  { targets, replicas }: Pick<RestoreScope, 'targets' | 'replicas'>,
  isForAll: boolean,
): Pick<RestoreScope, 'isWhole' | 'extras' | 'gaps' | 'emptied'> {
  const restored = targets.flatMap(it => (it.template ? it.slot.ordinal : []));
  const mayCopy = restored.length > 0 && mayReplicate(context);
  const absent = replicas.filter(it => !restored.includes(it.ordinal));
  const lacking = mayCopy && isForAll ? absent : [];
  const extras = lacking.filter(it => it.ordinal > Math.max(...restored));
  const isWhole = mayCopy && absent.length === extras.length;
  return {
    isWhole,
    extras: isWhole ? extras : [],
    // A restore keeps no volume for a PVC that had none, which must not rule out its undo.
    gaps: isWhole || targets[0].source.aside ? [] : lacking,
    emptied: isWhole ? claimsOfOthers(context, restored) : [],
  };
}

/** Pairs each snapshot of the request with its PVC, whether or not that PVC exists. */
export function restoreScope(
  subject: OperationCase<'claimUsers'>,
  request: { snapshot: string; ordinal?: number },
): RestoreScope | GuardResult {
  const { context } = subject;
  const { set } = context;
  const { snapshot: name } = request;
  const refuse = (why: string) => storageGuard(subject, 'fail', why);
  const all = restoreSources(context);
  const single = all.find(it => it.name === name);
  const sources = single ? [single] : all.filter(it => it.set === name);
  const known = knownSnapshots(subject);
  if ('guard' in known && !sources[0]?.aside) return known;
  if (sources.length === 0) return noSuchSnapshot(subject, name);
  const ordinals = [
    ...new Set(sources.map(it => replicaOfClaim(set, it.claim))),
  ].sort((a, b) => a - b);
  // An undo covers what its restore replaced.
  const { aside } = sources[0];
  const isExact = single || aside;
  const isOfOne =
    isExact &&
    ordinals.length === 1 &&
    (single || !restoreMarkOf(aside!)?.isWhole);
  const { ordinal = isOfOne ? ordinals[0] : undefined } = request;
  if (ordinal !== undefined && !ordinals.includes(ordinal))
    return refuse(
      `${name} has the data of ${listNames(ordinals.map(it => `${set.name}-${it}`))}. You cannot restore it on another replica.`,
    );

  const replicas = knownReplicas(context, sources);
  // A scaled-away replica that may have data of its own gets its volume back too.
  const returning = aside && !copiesAllData(context) ? ordinals : [];
  const covered = new Set([...replicas.map(it => it.ordinal), ...returning]);
  const chosen = replicaClaims(
    context,
    (ordinal === undefined ? [...covered] : [ordinal]).map(it =>
      identityAt(context, it),
    ),
  );
  const unknown = chosen
    .map(it =>
      !it.template && sources.some(({ claim }) => claim === it.name)
        ? mountedGuard(subject, [it.name])
        : undefined,
    )
    .find(it => it?.outcome === 'unknown');
  if (unknown) return unknown;
  const isOneOfMany =
    ordinal !== undefined &&
    !single &&
    replicas.length > 1 &&
    set.claimTemplates.length > 0;
  const { targets, unused } = matchSources(subject, sources, chosen, {
    ordinal,
    isOneOfMany,
  });
  if (targets.length === 0) return refuse(unused.join(' '));
  const others = otherReplicas(
    context,
    { targets, replicas },
    ordinal === undefined,
  );
  const untouched = replicaClaims(context, replicas).filter(
    it =>
      !others.extras.includes(it.slot) &&
      !targets.some(target => target.name === it.name) &&
      (it.template ||
        sources.some(({ claim }) => claim === it.name) ||
        !(
          whyShared(subject, it) ??
          (it.claim && snapshotClassFor(context, it.claim).missing)
        )),
  );
  return {
    targets: targets.sort((a, b) => a.slot.ordinal - b.slot.ordinal),
    replicas,
    ...others,
    untouched,
    lacking: untouched.filter(
      it =>
        !isExact &&
        chosen.some(each => each.name === it.name) &&
        !sources.some(each => each.claim === it.name),
    ),
    unused,
    isQuorum:
      replicas.length > 1 &&
      appearsToVote({ ...set, replicas: replicas.length }),
  };
}

/** Refuses to take only some members of a quorum back in time, and names a set that has them all. */
export function incompleteQuorumGuard(
  subject: OperationCase,
  { isQuorum, untouched, lacking, targets, replicas }: RestoreScope,
): GuardResult | undefined {
  if (!isQuorum || !untouched.some(it => it.template)) return undefined;
  const { context } = subject;
  const complete = findCompleteSet(context, { targets, replicas });
  const pods = listFirst([...new Set(targets.map(it => it.slot.name))]);
  const sentence = [
    lacking.length > 0 &&
      `The set has no snapshot of PVC ${listFirst(lacking.map(it => it.name))}.`,
    `The replicas form a quorum, and restoring only ${pods} would make a member forget its votes and acknowledged writes.`,
    complete
      ? `Restore all replicas from the set ${complete}, or resync the member with the app's own tools.`
      : "No set has all replicas. Mount the saved data on a separate PVC, and recover from its files with the app's own tools.",
  ]
    .filter(Boolean)
    .join(' ');
  const [first] = targets;
  const copy =
    !complete && first.source.snapshot
      ? createCommand(stagingClaim(context, first, `${first.source.name}-copy`))
      : undefined;
  return {
    ...storageGuard(subject, 'fail', sentence, copy),
    ...(complete && {
      next: [{ repair: 'restore-volumes', snapshot: complete }],
    }),
  };
}
