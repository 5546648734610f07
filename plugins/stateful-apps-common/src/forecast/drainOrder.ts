import { hasData } from '../assess/contextQueries';
import {
  AppInputs,
  DrainOrder,
  DrainStep,
  FORECAST_OUTCOMES,
  ForecastOutcome,
} from '../model';
import { answerQuestion } from './forecast';
import { createForecastCase, ForecastCase } from './ForecastCase';
import { joinNames } from './wording';

const OUTCOMES = Object.keys(FORECAST_OUTCOMES) as ForecastOutcome[];

/** After these the next node must not follow, or the drain does not end. */
const HARMFUL = new Set<ForecastOutcome>([
  'at-risk',
  'blocked',
  'quorum-lost',
  'data-lost',
]);

function stepOf(subject: ForecastCase, node: string): DrainStep {
  const { identities, context } = subject;
  const there = [...identities.values()].filter(
    ({ pod, place }) => pod && place?.node === node,
  );
  const zone = context.nodes.get(node)?.zone;
  return {
    node,
    ...(zone && { zone }),
    identities: there.map(({ name }) => name),
    leads: there.some(({ member }) => member?.raft === 'leader'),
    forecast: answerQuestion(subject, { type: 'drain-node', node }),
  };
}

/** The one that does least harm first; the leader last, so that there is one election only. */
function compare(a: DrainStep, b: DrainStep): number {
  return (
    OUTCOMES.indexOf(a.forecast.outcome) -
      OUTCOMES.indexOf(b.forecast.outcome) ||
    Number(a.leads) - Number(b.leads) ||
    Number(a.node > b.node) - Number(a.node < b.node)
  );
}

function describeOutcome({ view }: ForecastCase, nodes: DrainStep[]): string {
  if (nodes.length === 0) return 'No node has a pod of it.';
  const harmed = nodes.filter(({ forecast }) => HARMFUL.has(forecast.outcome));
  if (harmed.length > 0) {
    return `Do not drain ${joinNames(
      harmed.map(({ node }) => node),
    )} as things are: ${harmed[0].forecast.sentence}`;
  }
  const unknown = nodes.find(({ forecast }) => forecast.outcome === 'unknown');
  if (unknown) return unknown.forecast.sentence;
  const whole =
    view.kind === 'consul'
      ? `all ${view.set.replicas} servers vote`
      : 'all its pods are ready';
  return `One node at a time. Before the next one, let the node take pods again (kubectl uncordon) and wait until ${whole}.`;
}

/**
 * In which order to drain all nodes, for an upgrade of theirs. Each is looked at
 * as things are now: pods may have moved when its turn comes, so that it is
 * worth asking again.
 *
 * Pure; does not throw.
 *
 * @param inputs - as for an assessment, but with all nodes of the cluster.
 * @public
 */
export function drainOrder(inputs: AppInputs): DrainOrder {
  const subject = createForecastCase(inputs);
  const { context, identities } = subject;
  const used = new Set(
    [...identities.values()].flatMap(({ place }) => place?.node ?? []),
  );
  const nodes = [...used].map(node => stepOf(subject, node)).sort(compare);
  return {
    sentence: describeOutcome(subject, nodes),
    nodes,
    ...(hasData(context, 'nodes') && {
      otherNodes: inputs.nodes.filter(({ name }) => !used.has(name)).length,
    }),
  };
}
