import {
  Forecast,
  ForecastQuestion,
  impactOf,
  parseAsideClaim,
  worstImpact,
} from '../common';
import { pinnedNodes } from '../status/nodeAffinity';
import { assessPatroni } from '../status/replication/patroni';
import { claimSurvival } from '../status/volumes/survival';
import { worseOutcome } from './cluster';
import { ForecastCase } from './ForecastCase';
import { asUnknown } from './outcome';
import { selectNodes } from './selectNodes';

/** The local PVCs that no scheduled pod mounts, with their nodes if those are known. */
function localClaims({
  context,
}: ForecastCase): Array<{ name: string; nodes?: string[] }> {
  const { claims, formerClaims = [], pods } = context.inputs;
  const mounted = new Set(
    pods.flatMap(it => (it.nodeName ? it.volumes.map(v => v.claimName) : [])),
  );
  return [...claims, ...formerClaims].flatMap(claim => {
    const volume = context.persistentVolumes.get(claim.volumeName ?? '');
    return !mounted.has(claim.name) &&
      volume &&
      claimSurvival(context, claim).survival === 'dies-with-node'
      ? { name: claim.name, nodes: pinnedNodes(context, volume) }
      : [];
  });
}

/** Whether a leftover PVC only has a removed member's outdated copy of what the running members have. */
function isOutdatedCopy(
  { context, consul, members, view }: ForecastCase,
  claim: string,
): boolean {
  return (
    Boolean(consul ?? members ?? assessPatroni(context)) &&
    view.verdict.state === 'healthy' &&
    view.set.replicas > 0 &&
    context.claims.has(claim) &&
    !parseAsideClaim(claim)
  );
}

/** Adds a fact that the simulation does not cover. The worse of the two comes first. */
function withFact(
  answer: Forecast,
  outcome: 'continues' | 'unknown' | 'data-lost',
  text: string,
): Forecast {
  const isWorse = worseOutcome(answer.outcome, outcome) !== answer.outcome;
  const extend = (own: string) =>
    isWorse ? `${text} ${own}` : `${own} ${text}`;
  const before = answer.impact;
  const lost = outcome === 'unknown' ? [] : [text];
  return {
    ...answer,
    ...(isWorse && {
      outcome,
      staysAvailable: undefined,
      mayStayAvailable: undefined,
      staysDown: undefined,
    }),
    impact: {
      continues: isWorse ? impactOf(outcome) : before,
      unknown: asUnknown(before),
      'data-lost': worstImpact([before, { harm: 'data-lost' }]),
    }[outcome],
    sentence: extend(answer.sentence),
    ...(answer.summary && { summary: extend(answer.summary) }),
    steps: [
      ...answer.steps,
      { identities: [], sentence: text, lost, blockers: [] },
    ],
  };
}

/**
 * Names the local PVCs without a pod in the forecast of a node's loss or
 * replacement. The simulation judges those of current replicas, but no leftovers.
 */
export function withUnmountedClaims(
  subject: ForecastCase,
  question: ForecastQuestion,
  answer: Forecast,
): Forecast {
  if (question.type !== 'lose-node' && question.type !== 'replace-nodes')
    return answer;
  const { context, view } = subject;
  const { names } = selectNodes(context.inputs.nodes, question);
  const named = (answer.summary ?? answer.sentence).split(/[,.]?(?: |$)/);
  const claims = localClaims(subject).filter(it => !named.includes(it.name));
  const isLastCopy = ({ name }: { name: string }) =>
    view.leftoverClaims.some(it => it.name === name) &&
    !isOutdatedCopy(subject, name);
  const list = (some: typeof claims) => some.map(it => it.name).join(', ');

  const unlocated = claims.filter(it => !it.nodes && isLastCopy(it));
  const doubted =
    unlocated.length === 0
      ? answer
      : withFact(
          answer,
          'unknown',
          `No pod mounts PVC ${list(unlocated)}, whose data is lost with a node that is not known.`,
        );
  const lost = claims.filter(it => it.nodes?.every(node => names.has(node)));
  return lost.length === 0
    ? doubted
    : withFact(
        doubted,
        lost.some(isLastCopy) ? 'data-lost' : 'continues',
        `No pod mounts PVC ${list(lost)}, whose data is lost with its node.`,
      );
}
