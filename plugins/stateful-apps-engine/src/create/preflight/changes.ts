import {
  asCount,
  asRecord,
  ConsulOptions,
  isOurs,
  listNames,
  patchSpecCommand,
  PreflightFinding,
  projectObject,
  shellCommand,
  StatefulSetFacts,
} from '../../common';
import { judgeRerun, podsToCorrect } from '../../operations/judge/judgeRerun';
import { withPrecautions } from '../../status/source/adviseRecreation';
import { whyPauseIsIgnored } from '../../status/workload';
import { diffObject } from '../diff';
import { pagesLossFinding } from './pages';
import { PreflightFacts } from './PreflightFacts';

/** Whether Consul servers leave the cluster on shutdown. */
export function leavesOnShutdown({ app }: StatefulSetFacts): boolean {
  return app.consul?.preStop !== undefined || !!app.consul?.leavesOnTerminate;
}

/** What a change of a StatefulSet does to its pods. */
interface SetChange {
  /** Whether a rollout replaces the pods. */
  replaces: boolean;
  /** The number of replicas removed. */
  removes: number;
  /** The number of replicas added. */
  adds: number;
  /** How long a pod must be ready before the next is replaced. */
  minReadySeconds: number;
}

function specOf(set: unknown): Record<string, unknown> {
  return asRecord(asRecord(set)?.spec) ?? {};
}

/**
 * Compares an existing StatefulSet with the result of a dry run.
 *
 * @param found - the current object.
 * @param after - the dry run's result, with the API server's defaults.
 */
function describeSetChange(found: unknown, after: unknown): SetChange {
  const before = specOf(found);
  const wanted = specOf(after);
  const more = asCount(wanted.replicas, 1) - asCount(before.replicas, 1);
  return {
    replaces: diffObject(before.template, wanted.template).length > 0,
    removes: Math.max(0, -more),
    adds: Math.max(0, more),
    minReadySeconds: asCount(wanted.minReadySeconds),
  };
}

const check = 'change';

/**
 * A returning server becomes a voter 16 to 20 s after it joins. A faster
 * rollout loses quorum in a healthy cluster of three.
 */
const VOTER_SECONDS = 20;

interface ExistingSet {
  set: StatefulSetFacts;
  change: SetChange;
  /** The StatefulSet as it would be. */
  after: StatefulSetFacts;
}

/**
 * The existing app and the change to its pods. `undefined` if this plugin did
 * not create one, or the change is rejected.
 */
function existingSet({
  request,
  objects,
}: PreflightFacts): ExistingSet | undefined {
  const existing = objects.find(({ object }) => object.kind === 'StatefulSet');
  if (existing?.state !== 'present') return undefined;
  const { found, tried } = existing;
  const set = projectObject('statefulsets', found);
  if (!set || !isOurs(found, request.ref.name)) return undefined;
  // A rejected change affects no pod.
  if (!tried || 'refused' in tried) return undefined;
  return {
    set,
    change: describeSetChange(found, tried.after),
    after: projectObject('statefulsets', tried.after) ?? set,
  };
}

/** The existing app, if the change replaces or removes pods. */
function podsAtStake(facts: PreflightFacts): ExistingSet | undefined {
  const existing = existingSet(facts);
  if (!existing || existing.set.replicas === 0) return undefined;
  const { replaces, removes } = existing.change;
  return replaces || removes > 0 ? existing : undefined;
}

/** Whether the app exists and the request schedules no new pod. */
export function schedulesNoPod(facts: PreflightFacts): boolean {
  const existing = existingSet(facts);
  return (
    existing !== undefined &&
    !existing.change.replaces &&
    existing.change.adds === 0
  );
}

/** Whether the app exists and the request does not scale it up. */
export function addsNoPod(facts: PreflightFacts): boolean {
  return existingSet(facts)?.change.adds === 0;
}

/**
 * The resourceVersion that the preflight checked, if the change replaces or
 * removes pods. Any other version needs a new preflight, even if only the
 * status changed.
 */
export function judgedVersion(facts: PreflightFacts): string | undefined {
  return podsAtStake(facts)?.set.resourceVersion;
}

function describe({ replaces, removes }: SetChange): string {
  const servers = removes === 1 ? 'a server' : `${removes} servers`;
  const parts = [
    ...(removes > 0 ? [`remove ${servers}`] : []),
    ...(replaces ? ['replace its pods one at a time'] : []),
  ];
  return parts.join(', and then ');
}

/**
 * Stopping servers while others are down can lose quorum and, without PVCs, the
 * data.
 */
function healthFinding(
  { verdict }: PreflightFacts,
  set: StatefulSetFacts,
  change: SetChange,
): PreflightFinding {
  const { readyReplicas } = set.status;
  const cluster = `The Consul cluster ${set.namespace}/${set.name}`;
  const what = describe(change);
  if (readyReplicas === set.replicas && verdict?.state === 'healthy') {
    const sentence = `${cluster} is healthy; this will ${what}.`;
    return { check, level: 'pass', sentence };
  }
  const ready = `${readyReplicas} of ${set.replicas} servers are ready`;
  const why =
    verdict && verdict.state !== 'healthy'
      ? `${ready}. ${verdict.sentence}`
      : `${ready}${verdict ? '.' : ', and it has not been assessed yet.'}`;
  return {
    check,
    level: 'refusal',
    sentence: `${cluster} is not known to be healthy. This would ${what}, which may lose quorum. ${why}`,
    next: 'Retry once the cluster is healthy; its Stateful tab shows the cause. A request that changes nothing is always allowed.',
  };
}

function paceFindings(
  { nodes }: PreflightFacts,
  set: StatefulSetFacts,
  { replaces, minReadySeconds }: SetChange,
): PreflightFinding[] {
  if (!replaces || set.replicas === 1) return [];
  if (minReadySeconds >= VOTER_SECONDS) {
    const sentence = whyPauseIsIgnored(set, nodes.known ? nodes.items : []);
    return sentence
      ? [
          {
            check,
            level: 'warning',
            sentence,
            next: 'Or use Change settings, which waits for each vote.',
          },
        ]
      : [];
  }
  const command = patchSpecCommand(set, { minReadySeconds: 30 });
  return [
    {
      check,
      level: 'refusal',
      sentence:
        'The pods would be replaced faster than a new server becomes a voter, and quorum would be lost.',
      next: `Set minReadySeconds first, which restarts no pod: \`${command}\`.`,
    },
  ];
}

/**
 * Consul reads `min_quorum` from its arguments only when a cluster first forms.
 */
function autopilotFindings(
  { minQuorum }: ConsulOptions,
  { namespace, name, app }: StatefulSetFacts,
): PreflightFinding[] {
  if ((app.consul?.minQuorum ?? 0) === minQuorum) return [];
  return [
    {
      check,
      level: 'warning',
      sentence: `This does not set autopilot’s min_quorum to ${minQuorum}: a running cluster keeps its stored value.`,
      next: `Set it once the servers are running: \`${shellCommand`kubectl -n ${namespace} exec ${`${name}-0`} -- consul operator autopilot set-config -min-quorum=${minQuorum}`}\`.`,
    },
  ];
}

/** Reports the data that a rollout destroys if the servers have no PVCs. */
function dataFindings(
  set: StatefulSetFacts,
  { replaces }: SetChange,
): PreflightFinding[] {
  if (!replaces || set.claimTemplates.length > 0) return [];
  if (set.replicas === 1 || !leavesOnShutdown(set)) {
    return [
      {
        check,
        level: 'refusal',
        // A server that did not leave can rejoin only after the next one has
        // been replaced.
        sentence: `${
          set.replicas === 1
            ? 'The only server would be replaced'
            : 'The servers would be replaced without leaving first'
        }, and all data would be lost, because it is not on a PVC.`,
        next: withPrecautions(
          { set },
          'Deleting the app destroys its data too. Save a snapshot, delete the app, recreate it with the new settings, and restore the snapshot.',
        ),
      },
    ];
  }
  return [
    {
      check,
      level: 'warning',
      sentence:
        'Without a PVC, each server starts empty and resyncs from the others. Another server failure during the rollout may lose all data.',
      next: 'Save a snapshot first: `consul snapshot save`.',
    },
  ];
}

function correctionFinding(broken: string[]): PreflightFinding {
  return {
    check,
    level: 'warning',
    sentence: `The current pod template broke ${listNames(broken)}. The rollout starts there, and continues only if the new template works.`,
  };
}

function judgedFindings(facts: PreflightFacts): PreflightFinding[] {
  const existing = existingSet(facts);
  if (!existing || !facts.current) return [];
  const { set, after, change } = existing;
  if (facts.observed?.statefulSet.uid !== set.uid) {
    return podsAtStake(facts)
      ? [
          {
            check,
            level: 'refusal',
            sentence:
              'The app has not been assessed yet, so the effect on its data is unknown.',
            next: 'Retry once its Stateful tab shows a status.',
          },
        ]
      : [];
  }
  const { refusals, unaccepted, lostPages, warnings } = judgeRerun(
    facts.observed,
    {
      after,
      ...change,
    },
  );
  if (change.replaces && set.updateStrategy === 'OnDelete') {
    warnings.push(
      "The update strategy is OnDelete, so the pods keep their settings until you restart them on the app's tab.",
    );
  }
  return [
    ...refusals.map((sentence): PreflightFinding => ({
      check,
      level: 'refusal',
      sentence,
      next: 'Resolve that and repeat the request, or use Change settings, which waits for each pod.',
    })),
    ...unaccepted.map((sentence): PreflightFinding => ({
      check,
      level: 'refusal',
      sentence,
      next: "A create action cannot accept that. Use Change settings on the app's tab, or the operation `update`.",
    })),
    ...(lostPages
      ? [pagesLossFinding(facts, lostPages, 'Copy the edited pages first')]
      : []),
    ...warnings.map((sentence): PreflightFinding => ({
      check,
      level: 'warning',
      sentence,
    })),
  ];
}

/** The broken pods whose template the request replaces. @internal */
export function correctedPods(facts: PreflightFacts): string[] {
  return facts.observed && existingSet(facts)?.change.replaces
    ? podsToCorrect(facts.observed)
    : [];
}

/** Whether surplus Consul servers must leave before the pod template changes. @internal */
export function shrinksFirst(facts: PreflightFacts): boolean {
  const { replaces = false, removes = 0 } = existingSet(facts)?.change ?? {};
  return facts.request.options.kind === 'consul' && replaces && removes > 0;
}

/** Checks the effect of the request on the pods of an existing app. */
export function changeFindings(facts: PreflightFacts): PreflightFinding[] {
  const atStake = podsAtStake(facts);
  if (!atStake) return judgedFindings(facts);
  const broken = correctedPods(facts);
  const { set, change } = atStake;
  const { options } = facts.request;
  return [
    ...(options.kind === 'consul'
      ? [
          broken.length > 0 && change.removes === 0
            ? correctionFinding(broken)
            : healthFinding(facts, set, change),
          ...paceFindings(facts, set, change),
          ...autopilotFindings(options, set),
          ...dataFindings(set, change),
        ]
      : []),
    ...judgedFindings(facts),
  ];
}
