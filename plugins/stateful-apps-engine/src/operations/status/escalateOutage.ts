import {
  AppVerdict,
  AppView,
  FailureMode,
  NextStep,
  reasonsWith,
  shellCommand,
} from '../../common';
import { Assessment } from '../../status/assessApp';
import { OverdueOutage } from '../../status/checks/app/downtime';
import { evidence } from '../../status/evidence';
import { operatorStep } from '../../status/nextStep';

/** The outage is planned, or the facts about it are outdated. */
const EXEMPT: readonly FailureMode[] = [
  'OperationRunning',
  ...reasonsWith('facts-outdated'),
];

const FINDINGS: Record<OverdueOutage['reason'], string> = {
  NoLeader: 'The app has had no stable leader for over three minutes.',
  NoPrimary: 'The app has had no stable primary for over three minutes.',
  NotReady:
    'No stable majority of the replicas has been ready for over three minutes, so writes probably fail.',
};

const UNCERTAIN =
  'Several replicas have been unready for over three minutes, so the app may be down.';

function describeOutlook({ state }: AppVerdict, awaitsPeers: boolean): string {
  if (awaitsPeers) return 'Waiting may not help.';
  return state === 'unknown'
    ? 'It is unknown whether waiting helps.'
    : 'Waiting may still help.';
}

/** A step that only waits is no answer to a page. */
function stepFor({ ref, identities, verdict }: AppView): NextStep {
  const { next } = verdict;
  if (next?.command || next?.requests?.length) return next;
  const pods = identities.filter(it => it.pod);
  const { name } =
    pods.find(it => !it.pod?.ready) ??
    pods.find(it => it.member?.error ?? it.health?.error) ??
    pods[0] ??
    ref;
  const kind = pods.length > 0 ? 'pod' : 'statefulset';
  return operatorStep(
    `Check the events and logs of ${name}. ${next?.sentence ?? ''}`.trim(),
    shellCommand`kubectl -n ${ref.namespace} describe ${kind} ${name}`,
  );
}

/** The server on a lost node, if a pod that only lacks a node would hide Consul's outage. */
function hiddenLoss(
  { kind, verdict, identities }: AppView,
  { replicas }: Assessment,
): AppView['identities'][number] | undefined {
  const lacksNode = ['PendingByAntiAffinity', 'Unschedulable'].includes(
    verdict.reason,
  );
  if (kind !== 'consul' || !lacksNode) return undefined;
  return identities.find((_, index) =>
    ['NodeLost', 'TerminatingStuck'].includes(replicas[index].mode),
  );
}

/**
 * Makes an overdue outage require action. Only the app's status changes: repairs
 * are offered, refused and given up by the states of the replicas.
 */
export function escalateOutage(view: AppView, assessment: Assessment): AppView {
  const { overdue, replicas } = assessment;
  const { state, reason } = view.verdict;
  if (!overdue || EXEMPT.includes(reason)) return view;
  const lost = hiddenLoss(view, assessment);
  if (state === 'needs-person' && !lost) return view;
  const verdict = lost
    ? {
        ...view.verdict,
        sentence: `${lost.name}: ${lost.sentence} ${view.verdict.sentence}`,
        next: lost.next,
      }
    : view.verdict;
  const isBack = state === 'healthy';
  const outlook = describeOutlook(
    verdict,
    replicas.some(it => it.awaitsPeers),
  );
  return {
    ...view,
    verdict: {
      ...verdict,
      state: 'needs-person',
      reason: reason === 'QuorumAway' ? reason : overdue.reason,
      escalatedFrom: isBack
        ? { state: 'healing', reason: 'Healing' }
        : { state, reason },
      since: overdue.since,
      sentence: `${
        overdue.isUncertain ? UNCERTAIN : FINDINGS[overdue.reason]
      } ${outlook} ${
        isBack ? 'It has just returned, as it did before.' : verdict.sentence
      }`,
      next: stepFor({ ...view, verdict }),
      evidence: [
        evidence(`StatefulSet/${view.ref.name}`, 'outage since', overdue.since),
        ...verdict.evidence,
      ],
    },
  };
}
