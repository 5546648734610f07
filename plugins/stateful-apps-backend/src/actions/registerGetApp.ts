import { summarizeApp } from '@stateful-apps/backstage-plugin-common/internal';
import { AppCalls } from '../apps/routes';
import { ActionsRegistryService } from '../context/actionsRegistry';
import {
  appRefShape,
  READ_ONLY_ATTRIBUTES,
  shownOf,
  shownShape,
} from './shared';

/** The action `get-stateful-app`. */
export function registerGetApp(
  registry: ActionsRegistryService,
  calls: AppCalls,
): void {
  registry.register({
    name: 'get-stateful-app',
    title: 'Get Stateful App',
    description: `Gets one StatefulSet as structured data: its state, its protection, its last restore test, its quorum, and each replica with its pod, node, volumes and Consul member.

## When to use
- To read specific facts about one app, for example which server is the leader or which node runs a pod.
- To answer a user or decide what to do, use \`explain-stateful-app\` instead. It returns the same as text, with recommendations.`,
    attributes: READ_ONLY_ATTRIBUTES,
    schema: {
      input: z => z.object(appRefShape(z)),
      output: z =>
        z.object({
          kind: z.string().describe('consul, web or other'),
          asOf: z.string().describe('Timestamp of the data, ISO 8601'),
          ...shownShape(z),
          verdict: z.object({
            state: z
              .string()
              .describe('healthy, healing, unknown or needs-person'),
            checked: z
              .string()
              .optional()
              .describe(
                'Kind other: members, or pods if the app itself is not queried, so that healthy means only Pods ready',
              ),
            reason: z.string().describe('Reason code'),
            sentence: z.string(),
            next: z
              .object({
                sentence: z.string(),
                since: z.string().optional(),
                by: z.string().optional(),
              })
              .optional()
              .describe('What happens next, or what an operator must do'),
          }),
          quorum: z
            .object({
              leader: z.string().optional(),
              voters: z.number().optional(),
              aliveVoters: z.number().optional(),
              canLose: z.number().optional(),
              sentence: z.string(),
            })
            .optional()
            .describe('Consul only'),
          identities: z.array(
            z.object({
              ordinal: z.number(),
              name: z.string().describe('Name of the pod'),
              state: z.string(),
              sentence: z.string(),
              pod: z
                .object({
                  phase: z.string(),
                  reason: z.string().optional(),
                  ready: z.boolean(),
                  restarts: z.number(),
                })
                .optional()
                .describe('Absent if the replica has no pod'),
              place: z
                .object({ node: z.string(), zone: z.string().optional() })
                .optional(),
              volumes: z.array(
                z.object({
                  name: z.string(),
                  mountPath: z.string().optional(),
                  survival: z
                    .string()
                    .describe('Which failures the data on the volume survives'),
                  holdsData: z.boolean().optional(),
                }),
              ),
              member: z
                .object({
                  gossip: z.string(),
                  raft: z.string().optional(),
                  voter: z.boolean().optional(),
                  lastIndex: z.number().optional(),
                })
                .optional()
                .describe("The replica's Consul server"),
            }),
          ),
          entityRefs: z.array(z.string()),
        }),
    },
    examples: [
      {
        title: 'A Consul cluster',
        input: { cluster: 'production', namespace: 'consul', name: 'consul' },
      },
    ],
    // The output schema strips the view's other fields.
    async action({ input, credentials }) {
      const view = await calls.getApp({ ref: input }, { credentials });
      return { output: { ...view, ...shownOf(summarizeApp(view)) } };
    },
  });
}
