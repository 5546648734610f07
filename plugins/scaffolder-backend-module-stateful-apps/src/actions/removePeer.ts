import {
  createTemplateAction,
  TemplateExample,
} from '@backstage/plugin-scaffolder-node';
import { stringifyAppRef } from '@stateful-apps/backstage-plugin-common';
import { z } from 'zod/v3';
import { callApps } from '../lib/errors';
import { appRefShape, parseInput, reasonShape } from '../lib/input';
import { requireConsul } from '../lib/requireConsul';
import { stalePeerIds } from '../lib/operations/awaitVoters';
import { runLossless } from '../lib/operations/runLossless';
import { Clock } from '../lib/wait';
import { ActionDependencies } from './ActionDependencies';
import { createExample } from './createExample';

export const removePeerExamples: TemplateExample[] = [
  createExample('Remove all stale Raft peers', {
    action: 'stateful-apps:consul:remove-peer',
    id: 'remove',
    name: 'Remove stale Raft peers',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'consul',
      reason: 'Their hosts were decommissioned',
    },
  }),
];

const inputSchema = z
  .object({
    ...appRefShape,
    nodeId: z
      .string()
      .uuid('is not a Consul node ID')
      .optional()
      .describe(
        'Node ID of the peer, as shown by "consul operator raft list-peers". Default: all stale peers',
      ),
    ...reasonShape,
  })
  .strict();

const outputSchema = z.object({
  changed: z.boolean(),
  appId: z.string().describe('cluster/namespace/name'),
  removed: z
    .array(z.string())
    .describe('Node IDs of the removed peers; empty in a dry run'),
});

/** `stateful-apps:consul:remove-peer`: removes stale Raft peers. */
export function createRemovePeerAction({
  apps,
  auth,
  appUrl,
  clock,
}: ActionDependencies & { clock: Clock }) {
  return createTemplateAction({
    id: 'stateful-apps:consul:remove-peer',
    description:
      'Removes stale Raft peers from a Consul cluster to restore its failure tolerance. Refused for a server that is running or may return',
    examples: removePeerExamples,
    supportsDryRun: true,
    schema: { input: () => inputSchema, output: () => outputSchema },
    async handler(ctx) {
      const input = parseInput(inputSchema, ctx.input);
      const { nodeId, reason, ...ref } = input;
      const { logger, signal } = ctx;
      const credentials = await ctx.getInitiatorCredentials();
      const appId = stringifyAppRef(ref);
      const view = await callApps(`${appId} was not changed`, () =>
        apps.getApp(ref, { credentials, signal }),
      );
      requireConsul(view);
      const context = {
        apps,
        auth,
        appUrl,
        clock,
        credentials,
        ctx,
        logger,
        signal,
        onChange: () => ctx.output('changed', true),
      };
      const removed: string[] = [];
      for (const peerId of nodeId ? [nodeId] : stalePeerIds(view)) {
        const request = { repair: 'remove-peer', nodeId: peerId } as const;
        if (await runLossless(view, request, reason, context))
          removed.push(peerId);
      }
      if (removed.length > 0) {
        logger.info(
          `${appId}: removed ${removed.length} Raft ${
            removed.length === 1 ? 'peer' : 'peers'
          }.`,
        );
      } else if (!ctx.isDryRun) {
        logger.info(`${appId} has no stale peers. Nothing was changed.`);
      }
      ctx.output('appId', appId);
      ctx.output('removed', removed);
    },
  });
}
