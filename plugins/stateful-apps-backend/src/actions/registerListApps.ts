import {
  AppListView,
  HEALTH_STATES,
  parseAppId,
  PROTECTION_STATES,
  RESTORE_TEST_STATES,
} from '@stateful-apps/backstage-plugin-common';
import { AppCalls } from '../apps/routes';
import { ActionsRegistryService } from '../context/actionsRegistry';
import { READ_ONLY_ATTRIBUTES, shownOf, shownShape } from './shared';

/** The clusters whose apps may be missing, so that an empty list does not read as healthy. */
function describeUnread({ clusters }: AppListView, asked?: string): string[] {
  return clusters
    .filter(({ name }) => !asked || name === asked)
    .filter(({ state, notLive }) =>
      state === 'partial'
        ? notLive.some(it => it.resource === 'statefulsets')
        : state !== 'live',
    )
    .map(({ name, message = '' }) =>
      `Apps of cluster ${name} may be missing. ${message}`.trim(),
    );
}

/** The action `list-stateful-apps`. */
export function registerListApps(
  registry: ActionsRegistryService,
  calls: AppCalls,
): void {
  registry.register({
    name: 'list-stateful-apps',
    title: 'List Stateful Apps',
    description: `Lists the StatefulSets of all Kubernetes clusters with their states, their protection and their last restore test, worst first.

## When to use
- To find out which Consul clusters, web servers or other stateful apps exist, or which of them require action.
- To find the apps whose data is not protected, or whose restore was never tested: set \`unproven\`, and \`mine\` for the user's own.
- To find the cluster, namespace and name that \`get-stateful-app\` and \`explain-stateful-app\` require.

An app must match all filters. Only apps that the caller may read are listed.`,
    attributes: READ_ONLY_ATTRIBUTES,
    schema: {
      input: z =>
        z
          .object({
            state: z
              .enum(['healthy', 'healing', 'unknown', 'needs-person'])
              .optional()
              .describe('Only apps in this state'),
            protection: z
              .enum(PROTECTION_STATES)
              .optional()
              .describe('Only apps in this protection state'),
            restoreTest: z
              .enum(RESTORE_TEST_STATES)
              .optional()
              .describe('Only apps whose restore test has this state'),
            unproven: z
              .boolean()
              .optional()
              .describe(
                'Only apps with data that are not protected, or whose restore test failed, had no result or never ran',
              ),
            mine: z
              .boolean()
              .optional()
              .describe('Only apps that the user owns'),
            cluster: z.string().optional().describe('Name of a cluster'),
            namespace: z.string().optional().describe('Name of a namespace'),
            search: z
              .string()
              .max(100)
              .optional()
              .describe(
                'Part of a name, namespace, cluster or status message, or the name of a pod, PVC or PersistentVolume',
              ),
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
              .describe('Maximum number of apps'),
            cursor: z
              .string()
              .optional()
              .describe('The nextCursor of the previous page'),
          })
          // An ignored filter would return every app as a match.
          .strict(),
      output: z =>
        z.object({
          apps: z.array(
            z.object({
              cluster: z.string(),
              namespace: z.string(),
              name: z.string(),
              kind: z.string().describe('consul, web or other'),
              state: z.string().describe(`One of ${HEALTH_STATES.join(', ')}`),
              ...shownShape(z),
              checked: z
                .string()
                .optional()
                .describe(
                  'Kind other: members, or pods if the app itself is not queried, so that healthy means only Pods ready',
                ),
              isFilling: z
                .boolean()
                .optional()
                .describe(
                  'A volume is filling up, although the state is healthy',
                ),
              sentence: z
                .string()
                .optional()
                .describe(
                  'Status message; absent if the app is healthy and there is nothing to add',
                ),
              canLose: z
                .number()
                .optional()
                .describe(
                  'How many more servers can fail without stopping writes',
                ),
              entityRefs: z.array(z.string()).optional(),
            }),
          ),
          total: z.number().describe('Total number of matching apps'),
          nextCursor: z.string().optional(),
          problems: z
            .array(z.string())
            .describe('Why the list may be incomplete'),
        }),
    },
    examples: [
      {
        title: 'Apps that require action',
        input: { state: 'needs-person', limit: 50 },
      },
    ],
    async action({ input, credentials }) {
      const { state, protection, restoreTest, cluster, namespace, ...rest } =
        input;
      const place = {
        clusters: cluster ? [cluster] : undefined,
        namespaces: namespace ? [namespace] : undefined,
      };
      const list = await calls.listApps(
        {
          ...rest,
          states: state && [state],
          protection: protection && [protection],
          restoreTest: restoreTest && [restoreTest],
          ...place,
        },
        { credentials },
      );
      // A hidden place gets the same answer as a mistyped one.
      const isEmptyPlace =
        list.total === 0 &&
        (cluster || namespace) &&
        (await calls.listApps({ ...place, limit: 1 }, { credentials }))
          .total === 0;
      const where = [
        namespace && `namespace ${namespace}`,
        cluster && `cluster ${cluster}`,
      ]
        .filter(Boolean)
        .join(' of ');
      return {
        output: {
          apps: list.items.map(row => ({
            ...parseAppId(row.id),
            ...row,
            ...shownOf(row),
          })),
          total: list.total,
          ...(list.nextCursor && { nextCursor: list.nextCursor }),
          problems: (list.problems ?? []).concat(
            describeUnread(list, cluster),
            isEmptyPlace
              ? `No app that you can read is known in ${where}. Check the spelling, and whether Backstage watches it.`
              : [],
          ),
        },
      };
    },
  });
}
