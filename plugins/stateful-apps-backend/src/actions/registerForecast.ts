import { ActionsRegistryService } from '../context/actionsRegistry';
import { readQuery } from '../lib/http';
import {
  FORECAST_HARMS,
  FORECAST_OUTCOMES,
} from '@stateful-apps/backstage-plugin-common';
import { AppCalls } from '../apps/routes';
import { clusterForecastSchema } from '../lib/schemas';
import { appRefShape, READ_ONLY_ATTRIBUTES } from './shared';

/** The action `forecast-stateful-apps`. */
export function registerForecast(
  registry: ActionsRegistryService,
  calls: AppCalls,
): void {
  registry.register({
    name: 'forecast-stateful-apps',
    title: 'Forecast Stateful Apps',
    description: `Forecasts what a node drain, a node loss, a node upgrade or a zone outage would do to each StatefulSet of one cluster, worst first. It changes nothing.

## When to use
- Before you drain a node or upgrade a node pool.
- To find the apps that would not survive the loss of a zone, and their owners.

Go ahead only if gate.decision is proceed. A drain keeps the node's disks: before you replace a node, also ask replace-nodes. For each app, read impact: a blocked drain still evicts the other pods, and an unknown app hides no known harm. An answer that is partial or unknown does not show that the change is safe.`,
    attributes: READ_ONLY_ATTRIBUTES,
    schema: {
      input: z =>
        z
          .object({
            cluster: appRefShape(z).cluster,
            type: z
              .enum(['drain-node', 'lose-node', 'replace-nodes', 'zone-outage'])
              .describe('The scenario'),
            node: z
              .string()
              .optional()
              .describe(
                'Required for drain-node and lose-node. For replace-nodes: one node, instead of nodeSelector',
              ),
            zone: z.string().optional().describe('Required for zone-outage'),
            nodeSelector: z
              .string()
              .optional()
              .describe(
                'For replace-nodes: a label selector, as for kubectl -l. Default: all nodes',
              ),
            accept: z
              .array(z.string())
              .optional()
              .describe(
                'The findings that do not stop the gate, each as it begins, such as shop/web=down',
              ),
            limit: z.coerce
              .number()
              .int()
              .min(1)
              .max(200)
              .optional()
              .describe('Maximum number of apps. Default: 50'),
            cursor: z
              .string()
              .optional()
              .describe('The nextCursor of the previous page'),
          })
          .strict(),
      output: z => {
        const impact = z.object({
          harm: z
            .string()
            .describe(
              `The worst known harm. From least to worst: ${Object.keys(FORECAST_HARMS).join(', ')}`,
            ),
          isBlocked: z
            .boolean()
            .optional()
            .describe('The change does not finish. The harm happens anyway.'),
          isUnknown: z.boolean().optional().describe('The harm may be worse.'),
        });
        return z.object({
          gate: z
            .object({
              decision: z
                .string()
                .describe('proceed, wait (ask again) or stop'),
              findings: z.array(z.string()),
              notes: z
                .array(z.string())
                .describe('Lesser harms, which stop nothing'),
            })
            .optional(),
          impact,
          labelCounts: z
            .array(z.object({ label: z.string(), count: z.number() }))
            .describe(
              'Number of apps by harm, and of blocked and unknown apps',
            ),
          outcome: z
            .string()
            .describe(
              `The worst outcome. From best to worst: ${Object.keys(FORECAST_OUTCOMES).join(', ')}`,
            ),
          counts: z
            .record(z.string(), z.number())
            .describe('Number of apps by outcome'),
          unhealthy: z
            .number()
            .describe('Number of affected apps that are not healthy now'),
          total: z.number(),
          items: z.array(
            z.object({
              id: z.string().describe('cluster/namespace/name'),
              owners: z.array(z.string()),
              state: z.string(),
              isDeleted: z
                .boolean()
                .optional()
                .describe('Only the PVCs of the app are left'),
              impact,
              outcome: z.string(),
              sentence: z.string(),
              details: z
                .string()
                .optional()
                .describe('The whole answer, if sentence is its summary'),
            }),
          ),
          nextCursor: z.string().optional(),
          partial: z.boolean(),
          problems: z.array(z.string()).describe('Why the answer is partial'),
          notCovered: z.string(),
        });
      },
    },
    examples: [
      {
        title: 'Will the apps survive a node upgrade?',
        input: { cluster: 'production', type: 'replace-nodes' },
      },
    ],
    async action({ input, credentials }) {
      // A template passes an empty string for a field that does not apply.
      const given = Object.fromEntries(
        Object.entries(input).filter(([, value]) => value),
      );
      const request = readQuery(clusterForecastSchema, given);
      return {
        output: await calls.getClusterForecast(request, { credentials }),
      };
    },
  });
}
