import {
  HEALTH_STATES,
  parseAppId,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsService } from '../apps/StatefulAppsService';
import { ActionsRegistryService } from './actionsRegistry';
import { READ_ONLY_ATTRIBUTES } from './shared';

/** The action `list-stateful-apps`. */
export function registerListApps(
  registry: ActionsRegistryService,
  service: StatefulAppsService,
): void {
  registry.register({
    name: 'list-stateful-apps',
    title: 'List Stateful Apps',
    description: `Lists StatefulSets of all Kubernetes clusters with the state of each, the worst first.

## When to use
- To find out which Consul clusters, web servers or other stateful apps there are, or which of them need a person.
- To find the cluster, namespace and name that \`get-stateful-app\` and \`explain-stateful-app\` ask for.

Fields narrow each other. Only apps that the caller may read are listed.`,
    attributes: READ_ONLY_ATTRIBUTES,
    schema: {
      input: z =>
        z.object({
          state: z
            .enum(['healthy', 'healing', 'unknown', 'needs-person'])
            .optional()
            .describe('Only apps in this state'),
          cluster: z.string().optional().describe('Name of a cluster'),
          namespace: z.string().optional().describe('Name of a namespace'),
          search: z
            .string()
            .max(100)
            .optional()
            .describe('Part of a name, namespace, cluster or sentence'),
          entityRef: z
            .string()
            .optional()
            .describe(
              'Only apps of this catalog entity, for example component:default/consul',
            ),
          limit: z.coerce
            .number()
            .int()
            .min(1)
            .max(200)
            .default(50)
            .describe('At most so many apps'),
          cursor: z
            .string()
            .optional()
            .describe('The nextCursor of the page before'),
        }),
      output: z =>
        z.object({
          apps: z.array(
            z.object({
              cluster: z.string(),
              namespace: z.string(),
              name: z.string(),
              kind: z.string().describe('consul, web or other'),
              state: z.string().describe(`One of ${HEALTH_STATES.join(', ')}`),
              sentence: z
                .string()
                .optional()
                .describe('How it is; left out where it is simply healthy'),
              canLose: z
                .number()
                .optional()
                .describe(
                  'How many more servers may be lost before writes stop',
                ),
              entityRefs: z.array(z.string()).optional(),
            }),
          ),
          total: z.number().describe('How many apps match in all'),
          nextCursor: z.string().optional(),
          problems: z
            .array(z.string())
            .describe('What keeps the list from being whole'),
        }),
    },
    examples: [
      {
        title: 'Apps that need a person',
        input: { state: 'needs-person', limit: 50 },
      },
    ],
    async action({ input, credentials }) {
      const { state, cluster, namespace, ...rest } = input;
      const list = await service.listApps(
        {
          ...rest,
          states: state && [state],
          clusters: cluster ? [cluster] : undefined,
          namespaces: namespace ? [namespace] : undefined,
        },
        { credentials },
      );
      return {
        output: {
          apps: list.items.map(({ id, ...row }) => ({
            ...parseAppId(id),
            ...row,
          })),
          total: list.total,
          ...(list.nextCursor && { nextCursor: list.nextCursor }),
          problems: list.problems ?? [],
        },
      };
    },
  });
}
