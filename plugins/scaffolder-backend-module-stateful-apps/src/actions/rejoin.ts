import { TemplateExample } from '@backstage/plugin-scaffolder-node';
import { stringifyAppRef } from '@stateful-apps/backstage-plugin-common';
import { formatAppName } from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';
import { awaitVoters } from '../lib/operations/awaitVoters';
import {
  appRefShape,
  changedField,
  parseInput,
  reasonShape,
} from '../lib/input';
import { logMembers } from '../lib/log';
import { earlierResultShape } from '../lib/operations/result';
import { defineAction } from './defineAction';
import { createExample } from './createExample';

export const rejoinExamples: TemplateExample[] = [
  createExample('Wait until new servers are voters, and remove stale peers', {
    action: 'stateful-apps:consul:rejoin',
    id: 'rejoin',
    name: 'Wait until all servers are voters',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'consul',
      reason: 'Two servers were replaced',
    },
  }),
];

const inputSchema = z
  .object({
    ...appRefShape,
    timeoutSeconds: z
      .number()
      .int()
      .min(10)
      .max(3600)
      .default(600)
      .describe('How long to wait in total, 10 to 3600 seconds. Default: 600'),
    failOnActionRequired: z
      .boolean()
      .optional()
      .describe(
        'Stops waiting once the status has been Action required for 30 seconds. Default: false',
      ),
    ...earlierResultShape,
    ...reasonShape,
  })
  .strict();

const outputSchema = z.object({
  changed: changedField.optional(),
  appId: z.string().describe('cluster/namespace/name'),
  removed: z
    .array(z.string())
    .describe('Node IDs of the stale peers that were removed'),
  members: z.string().describe('The output of consul members'),
});

/** `stateful-apps:consul:rejoin`: waits until all servers are voters. */
export const rejoinAction = defineAction({
  id: 'stateful-apps:consul:rejoin',
  description:
    'Waits until every server of a Consul cluster has joined, caught up and become a voter, and removes stale Raft peers that Consul does not remove itself',
  examples: rejoinExamples,
  target: 'existing',
  reportsStatus: true,
  input: inputSchema,
  output: outputSchema,
  async handler(ctx, context) {
    const { clock, logger } = context;
    const input = parseInput(inputSchema, ctx.input);
    const {
      timeoutSeconds,
      reason,
      failOnActionRequired,
      earlierResult: _,
      ...ref
    } = input;
    if (ctx.isDryRun) {
      logger.info(`Dry run: not waiting for ${formatAppName(ref)}.`);
      return;
    }
    const deadline = clock.now() + timeoutSeconds * 1_000;
    logger.info(
      `Waiting until all servers of ${formatAppName(ref)} are voters:`,
    );
    const { view, removed } = await awaitVoters(ref, reason, {
      ...context,
      deadline,
      failOnActionRequired,
    });
    logger.info(`All servers are voters. ${view.quorum?.sentence ?? ''}`);
    ctx.output('appId', stringifyAppRef(ref));
    ctx.output('changed', removed.length > 0);
    ctx.output('removed', removed);
    ctx.output(
      'members',
      await logMembers(view, { ...context, deadline, intervalMs: 1_000 }),
    );
  },
});
