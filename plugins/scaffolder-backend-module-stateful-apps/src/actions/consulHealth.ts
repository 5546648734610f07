import {
  createTemplateAction,
  TemplateExample,
} from '@backstage/plugin-scaffolder-node';
import {
  HEALTH_STATES,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  escapeMarkdown,
  isWorse,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';
import { callApps } from '../lib/errors';
import { appRefShape, parseInput } from '../lib/input';
import { requireConsul } from '../lib/requireConsul';
import { ActionDependencies } from './ActionDependencies';
import { createExample } from './createExample';

export const consulHealthExamples: TemplateExample[] = [
  createExample('Report the status of a Consul cluster', {
    action: 'stateful-apps:consul:health',
    id: 'health',
    name: 'Check the Consul cluster',
    input: { cluster: 'practice', namespace: 'course', name: 'consul' },
  }),
  createExample('Continue only if the Consul cluster is healthy', {
    action: 'stateful-apps:consul:health',
    id: 'health',
    name: 'Require a healthy Consul cluster',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'consul',
      failWhenWorseThan: 'healthy',
    },
  }),
];

const state = z.enum(['healthy', 'healing', 'unknown', 'needs-person']);

const inputSchema = z
  .object({
    ...appRefShape,
    failWhenWorseThan: state
      .exclude(['needs-person'])
      .optional()
      .describe(
        `Fails the task if the cluster's state is worse than this. From best to worst: ${HEALTH_STATES.join(
          ', ',
        )}. Default: no state fails the task`,
      ),
  })
  .strict();

const outputSchema = z.object({
  appId: z.string().describe('cluster/namespace/name'),
  state: state.describe("The cluster's overall state"),
  reason: z.string().describe('The reason code of the status'),
  sentence: z.string().describe('The status message'),
  report: z.string().describe('The status message, escaped for Markdown'),
  canLose: z
    .number()
    .optional()
    .describe(
      'How many more servers can fail before writes stop; absent if unknown',
    ),
  leader: z
    .string()
    .optional()
    .describe('The leader; absent if there is none or it is unknown'),
});

/**
 * `stateful-apps:consul:health`: reports the current status of a Consul
 * cluster.
 */
export function createConsulHealthAction({ apps }: ActionDependencies) {
  return createTemplateAction({
    id: 'stateful-apps:consul:health',
    description:
      'Reports the status of a Consul cluster to later steps, and optionally fails if it is worse than a given state',
    examples: consulHealthExamples,
    supportsDryRun: true,
    schema: { input: () => inputSchema, output: () => outputSchema },
    async handler(ctx) {
      const { failWhenWorseThan, ...ref } = parseInput(inputSchema, ctx.input);
      const credentials = await ctx.getInitiatorCredentials();
      const appId = stringifyAppRef(ref);
      const view = await callApps(`Cannot read the status of ${appId}`, () =>
        apps.getApp(ref, { credentials, signal: ctx.signal }),
      );
      requireConsul(view);
      const { verdict, quorum } = view;
      ctx.logger.info(`${appId} is ${verdict.state}: ${verdict.sentence}`);
      if (quorum) {
        ctx.logger.info(
          `Leader: ${quorum.leader ?? 'none'}. ${quorum.sentence}`,
        );
      }
      ctx.output('appId', appId);
      ctx.output('state', verdict.state);
      ctx.output('reason', verdict.reason);
      ctx.output('sentence', verdict.sentence);
      ctx.output('report', escapeMarkdown(verdict.sentence));
      ctx.output('canLose', quorum?.canLose);
      ctx.output('leader', quorum?.leader);
      if (failWhenWorseThan && isWorse(verdict.state, failWhenWorseThan)) {
        throw new Error(
          `${appId} is ${verdict.state}, which is worse than ${failWhenWorseThan}: ${verdict.sentence}`,
        );
      }
    },
  });
}
