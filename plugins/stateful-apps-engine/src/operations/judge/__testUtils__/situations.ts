import { AppInputs, OPERATIONS } from '../../../common';
import { withSnapshots } from '../../__testUtils__/withSnapshots';
import { OperationRequest, planOperation } from '../../plan/planOperation';
import { SharedCheck } from '../judgePlan';
import { findHarm } from './findHarm';
import { APPS, HAZARDS } from './hazards';

type Situation = [
  app: keyof typeof APPS,
  hazards: Array<[keyof typeof HAZARDS, number]>,
];

export const APP_NAMES = Object.keys(APPS) as Array<keyof typeof APPS>;
export const HAZARD_NAMES = Object.keys(HAZARDS) as Array<keyof typeof HAZARDS>;

/** The arguments that a request can have, for one replica. Each operation reads its own. */
function argumentsFor({ pods, probes, claims }: AppInputs, ordinal: number) {
  const probe = probes.get(pods[ordinal]?.uid);
  return {
    ordinal,
    replicas: ordinal,
    member: pods[ordinal]?.name ?? 'none',
    nodeId: (probe?.kind === 'consul' && probe.nodeId) || 'none',
    claim: claims[ordinal]?.name ?? 'none',
    size: '10Gi',
    image: 'hashicorp/consul:2.0',
    settings: {},
    snapshot: 'first',
    schedule: 'off',
  };
}

/** Plans every operation, and returns the harm of each plan that could be approved. */
export function harmIn(
  [name, hazards]: Situation,
  checks: readonly SharedCheck[],
) {
  const app = APPS[name]();
  const inputs = withSnapshots(app.inputs);
  for (const [hazard, index] of hazards) {
    HAZARDS[hazard](app, index % inputs.pods.length);
  }
  const ordinals = [...inputs.pods.keys(), inputs.pods.length + 1];
  return Object.keys(OPERATIONS).flatMap(repair =>
    ordinals.flatMap(ordinal => {
      const request = { repair, ...argumentsFor(inputs, ordinal) };
      // An update of a created app that replaces all pods, and may add two.
      const current = {
        kind: 'consul',
        servers: inputs.pods.length + 2 * (ordinal % 2),
      };
      const change = name.match(/Consul|nginx/) && {
        current,
        update: { wanted: current, replacesPods: true, changes: [{}] },
      };
      const plan = planOperation(
        { ...inputs, change },
        request as OperationRequest,
        checks,
      );
      if (!plan || plan.refusedBy) return [];
      // What follows the replacement of broken pods is judged when they are back.
      const back = plan.steps.findIndex(it => it.action?.updated);
      if (back > 0 && app.truth.down.length > 0) plan.steps.length = back;
      return findHarm(app, plan).map(it => `${repair} ${ordinal}: ${it}`);
    }),
  );
}

/** Every single hazard, and the pairs that only one check catches, so that no seed misses them. */
export const EXAMPLES: Situation[] = [
  [
    'Patroni',
    [
      ['lag', 1],
      ['lag', 2],
    ],
  ],
  [
    'Consul on PVCs',
    [
      ['deleteClaim', 1],
      ['lag', 2],
    ],
  ],
  [
    'Consul on PVCs',
    [
      ['lag', 1],
      ['retentionDeletes', 0],
    ],
  ],
  [
    'Consul without volumes',
    [
      ['lag', 1],
      ['lag', 2],
    ],
  ],
  ...APP_NAMES.flatMap(app =>
    HAZARD_NAMES.map((hazard): Situation => [app, [[hazard, 1]]]),
  ),
];
