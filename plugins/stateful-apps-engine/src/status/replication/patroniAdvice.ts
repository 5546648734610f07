import { Evidence, listFirst, NextStep } from '../../common';
import { AssessContext } from '../context';
import { evidence } from '../evidence';
import { operatorStep } from '../nextStep';
import { THRESHOLDS } from '../thresholds';
import { leftoverClaims } from '../volumes/claimViews';
import { appearsToFollowPrimary, replicationEvidence } from './description';
import {
  assessPatroni,
  patronictl,
  PatroniFinding,
  PatroniMember,
  Standing,
} from './patroni';
import { roleOf } from './roles';

export const MINUTE = 60_000;

/** What is wrong with a replica, and how long that may last. */
export const PROBLEMS: Partial<
  Record<Standing, [clause: string, limitMs: number]>
> = {
  'catching-up': ['is catching up with the primary', Infinity],
  cloning: ['is still creating its copy of the data', 360 * MINUTE],
  starting: ['is starting PostgreSQL', THRESHOLDS.notReady],
  stopped: ['does not run PostgreSQL', MINUTE],
  stalled: ["does not receive the primary's writes", MINUTE],
  diverged: ["does not follow the primary's timeline", MINUTE],
  unconfirmed: ['has not been compared with the primary yet', Infinity],
  unknown: ['has no valid report from Patroni', Infinity],
  down: ['is down', Infinity],
};

/** A clause such as "db-1 is down". */
export function describeMember({
  slot,
  standing,
  isNeverPromoted,
}: PatroniMember): string {
  return `${slot.name} ${
    PROBLEMS[standing]?.[0] ??
    (isNeverPromoted ? 'has the tag nofailover' : 'is current')
  }`;
}

export function memberEvidence({
  slot,
  role,
  state,
  timeline,
  position,
}: PatroniMember): Evidence {
  return evidence(
    `Pod/${slot.name}`,
    'metadata.annotations.status',
    role
      ? `${role}, ${state}, timeline ${timeline ?? 'unknown'}, position ${position ?? 'unknown'}`
      : 'unknown',
  );
}

/** How to make a replica follow the primary again. */
export function replicaFix(
  context: AssessContext,
  { slot, standing }: PatroniMember,
  primary: PatroniMember,
): NextStep {
  const scope = context.set.templateLabels['cluster-name'];
  if (standing !== 'diverged')
    return operatorStep(
      `Check the log of ${slot.name}, and that it can connect to ${primary.slot.name}.`,
      patronictl(context, primary.slot, 'list'),
    );
  return operatorStep(
    `Check that ${primary.slot.name} has the data that you need. Then run patronictl reinit, which deletes the data of ${slot.name} and copies it again.`,
    patronictl(
      context,
      primary.slot,
      ...(scope ? ['reinit', scope, slot.name] : ['list']),
    ),
  );
}

/** How to get a primary that Patroni does not elect on its own. */
export function primaryFix(
  context: AssessContext,
  { members, isPaused }: PatroniFinding,
): NextStep {
  const best = members
    .filter(it => it.standing !== 'down')
    .sort(
      (a, b) =>
        (b.timeline ?? 0) - (a.timeline ?? 0) ||
        (b.position ?? 0) - (a.position ?? 0),
    )
    .at(0);
  if (!best) return operatorStep('Get the pods running first.');
  if (isPaused)
    return operatorStep(
      'Resume Patroni, so that it starts or elects a primary.',
      patronictl(context, best.slot, 'resume'),
    );
  const left = leftoverClaims(context).filter(it => /-\d+$/.test(it.name));
  const away = [
    ...members.filter(it => it.state !== 'running').map(it => it.slot.name),
    ...left.map(it => `PVC ${it.name}`),
  ];
  if (away.length > 0)
    return operatorStep(
      `The latest writes may be only on ${listFirst(away)}: ${
        left.length > 0 ? 'scale up again' : 'get PostgreSQL running there'
      } first. If that is impossible, promote a replica with patronictl failover, which loses them.`,
      patronictl(context, best.slot, 'list'),
    );
  return operatorStep(
    `Patroni promotes no replica that is far behind the last primary, as after a restore. Promote ${best.slot.name}, which has the most data. Writes that it lacks are lost.`,
    patronictl(context, best.slot, 'failover', '--candidate', best.slot.name),
  );
}

/** What a healthy status says about replication. `undefined` if the app shows no sign of any. */
export function describeReplication(
  context: AssessContext,
): string | undefined {
  const { set, slots } = context;
  const { primary } = assessPatroni(context) ?? {};
  if (primary)
    return `${primary.slot.name} is the primary${
      slots.length > 1 ? ', and every replica follows it' : ''
    }.`;
  const { apparent } = replicationEvidence(context);
  const mayReplicate =
    appearsToFollowPrimary(context) ||
    slots.some(it => roleOf(context, it)) ||
    (set.replicas > 1 && (apparent.primary || apparent.votes?.value));
  return mayReplicate ? 'Replication is not checked.' : undefined;
}
