import {
  createTemplateAction,
  TemplateExample,
} from '@backstage/plugin-scaffolder-node';
import { stringifyAppRef } from '@stateful-apps/backstage-plugin-common';
import { z } from 'zod/v3';
import { callApps } from '../lib/errors';
import { appRefShape, parseInput, reasonShape } from '../lib/input';
import { stalePeerIds } from '../lib/repair';
import { requireConsul } from '../lib/requireConsul';
import { runRepair } from '../lib/runRepair';
import { Clock } from '../lib/wait';
import { ActionDependencies } from './ActionDependencies';
import { createExample } from './createExample';

/** What stands beside the action in the list of installed actions. */
export const removePeerExamples: TemplateExample[] = [
  createExample('Take every voter out that exists no more', {
    action: 'stateful-apps:consul:remove-peer',
    id: 'remove',
    name: 'Take lost servers out of raft',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'consul',
      reason: 'Their machines were given back',
    },
  }),
];

const inputSchema = z
  .object({
    ...appRefShape,
    nodeId: z
      .string()
      .uuid('is no node id of Consul')
      .optional()
      .describe(
        'Id of the voter, as "consul operator raft list-peers" tells it. Left out, every voter that exists no more',
      ),
    ...reasonShape,
  })
  .strict();

const outputSchema = z.object({
  appId: z.string().describe('cluster/namespace/name'),
  removed: z
    .array(z.string())
    .describe('Ids of the voters that were taken out; empty in a dry run'),
});

/** `stateful-apps:consul:remove-peer`: takes voters out of raft that exist no more. */
export function createRemovePeerAction({
  apps,
  clock,
}: ActionDependencies & { clock: Clock }) {
  return createTemplateAction({
    id: 'stateful-apps:consul:remove-peer',
    description:
      'Takes voters out of a Consul cluster that exist no more, so that it bears as many losses as it has servers for; refused for one that runs, or may come back',
    examples: removePeerExamples,
    supportsDryRun: true,
    schema: { input: () => inputSchema, output: () => outputSchema },
    async handler(ctx) {
      const input = parseInput(inputSchema, ctx.input);
      const { nodeId, reason, ...ref } = input;
      const { logger, signal } = ctx;
      const credentials = await ctx.getInitiatorCredentials();
      const appId = stringifyAppRef(ref);
      const view = await callApps(`${appId} stays as it is`, () =>
        apps.getApp(ref, { credentials, signal }),
      );
      requireConsul(view);
      const context = { apps, clock, credentials, ctx, logger, signal };
      const removed: string[] = [];
      for (const ghost of nodeId ? [nodeId] : stalePeerIds(view)) {
        const request = { repair: 'remove-peer', nodeId: ghost } as const;
        if (await runRepair(view, request, reason, context))
          removed.push(ghost);
      }
      if (removed.length > 0) {
        logger.info(`${appId}: ${removed.length} taken out of raft.`);
      } else if (!ctx.isDryRun) {
        logger.info(`All voters of ${appId} are there: nothing was changed.`);
      }
      ctx.output('appId', appId);
      ctx.output('removed', removed);
    },
  });
}
