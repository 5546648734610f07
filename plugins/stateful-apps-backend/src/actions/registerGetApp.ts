import { StatefulAppsService } from '../apps/StatefulAppsService';
import { ActionsRegistryService } from './actionsRegistry';
import { appRefShape, READ_ONLY_ATTRIBUTES } from './shared';

/** The action `get-stateful-app`. */
export function registerGetApp(
  registry: ActionsRegistryService,
  service: StatefulAppsService,
): void {
  registry.register({
    name: 'get-stateful-app',
    title: 'Get Stateful App',
    description: `Gets one StatefulSet as data: its state, its quorum, and each of its identities with pod, node, volumes and member.

## When to use
- To read single facts of one app, for example which server leads or on which node a pod is.
- For a person, or to find out what to do, \`explain-stateful-app\` says the same in words, with advice.`,
    attributes: READ_ONLY_ATTRIBUTES,
    schema: {
      input: z => z.object(appRefShape(z)),
      output: z =>
        z.object({
          kind: z.string().describe('consul, web or other'),
          asOf: z.string().describe('The instant of the data, ISO 8601'),
          verdict: z.object({
            state: z
              .string()
              .describe('healthy, healing, unknown or needs-person'),
            reason: z.string().describe('Machine reason'),
            sentence: z.string(),
            next: z
              .object({
                sentence: z.string(),
                since: z.string().optional(),
                by: z.string().optional(),
              })
              .optional()
              .describe('What is expected next, of the cluster or of a person'),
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
            .describe('Of Consul only'),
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
                .describe('Left out where it has no pod'),
              place: z
                .object({ node: z.string(), zone: z.string().optional() })
                .optional(),
              volumes: z.array(
                z.object({
                  name: z.string(),
                  mountPath: z.string().optional(),
                  survival: z.string().describe('What the volume outlives'),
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
                .describe('Its Consul server'),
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
    // The schema takes what it names out of the view.
    action: async ({ input, credentials }) => ({
      output: await service.getApp(input, { credentials }),
    }),
  });
}
