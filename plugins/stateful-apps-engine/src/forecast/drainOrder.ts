import {
  AppInputs,
  compareHarms,
  DrainOrder,
  DrainStep,
  impactRank,
} from '../common';
import { hasData } from '../status/contextQueries';
import { answerForNow, forecast as forecastApp } from './forecast';
import { createForecastCase, ForecastCase } from './ForecastCase';
import { joinNames } from './wording';

/** Whether the drain is known to be unsafe, or not to finish. */
function isHarmful({ forecast }: DrainStep): boolean {
  const { harm, isBlocked } = forecast.impact;
  return isBlocked || compareHarms(harm, 'at-risk') >= 0;
}

function stepOf(subject: ForecastCase, node: string): DrainStep {
  const { identities, context } = subject;
  const there = [...identities.values()].filter(
    ({ pod, place }) => pod && place?.node === node,
  );
  const zone = context.nodes.get(node)?.zone;
  const question = { type: 'drain-node', node } as const;
  return {
    node,
    ...(zone && { zone }),
    identities: there.map(({ name }) => name),
    leads: there.some(
      ({ member, health }) => (member?.raft ?? health?.role) === 'leader',
    ),
    // The pods of siblings stop too, so each node needs its own case.
    forecast: context.inputs.siblings
      ? forecastApp(context.inputs, question)
      : answerForNow(subject, question),
  };
}

/**
 * Least harmful first. The leader's node is last, so there is only one
 * election.
 */
function compare(a: DrainStep, b: DrainStep): number {
  return (
    impactRank(a.forecast.impact) - impactRank(b.forecast.impact) ||
    Number(a.leads) - Number(b.leads) ||
    Number(a.node > b.node) - Number(a.node < b.node)
  );
}

function describeOutcome({ view }: ForecastCase, nodes: DrainStep[]): string {
  if (nodes.length === 0) return 'No node runs a pod of this app.';
  const namesOf = (steps: DrainStep[]) => joinNames(steps.map(it => it.node));
  const harmed = nodes.filter(isHarmful);
  const unknown = nodes.filter(
    it => it.forecast.outcome === 'unknown' && !isHarmful(it),
  );
  if (harmed.length > 0) {
    const worst = harmed[harmed.length - 1];
    return `Do not drain ${namesOf(harmed)} now: ${worst.forecast.sentence}${
      unknown.length > 0
        ? ` The outcome for ${namesOf(unknown)} is unknown.`
        : ''
    }`;
  }
  if (unknown.length > 0) return unknown[unknown.length - 1].forecast.sentence;
  const whole =
    view.kind === 'consul'
      ? `all ${view.set.replicas} servers are voters`
      : `all pods are ready${
          view.provider ? ' and all members have caught up' : ''
        }`;
  return `Drain one node at a time. Before the next drain, uncordon the node (kubectl uncordon) and wait until ${whole}.`;
}

/**
 * The order in which to drain all nodes, for example for an upgrade. Each drain
 * is forecast from the current state, so call this again after pods have moved.
 *
 * Pure; does not throw.
 *
 * @param inputs - as for an assessment, but with all nodes of the cluster.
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
