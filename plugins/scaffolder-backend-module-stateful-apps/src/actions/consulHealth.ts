import {
  createTemplateAction,
  TemplateExample,
} from '@backstage/plugin-scaffolder-node';
import {
  escapeMarkdown,
  HEALTH_STATES,
  isWorse,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { z } from 'zod/v3';
import { callApps } from '../lib/errors';
import { appRefShape, parseInput } from '../lib/input';
import { requireConsul } from '../lib/requireConsul';
import { ActionDependencies } from './ActionDependencies';
import { createExample } from './createExample';

/** What stands beside the action in the list of installed actions. */
export const consulHealthExamples: TemplateExample[] = [
  createExample('Tell how a Consul cluster is', {
    action: 'stateful-apps:consul:health',
    id: 'health',
    name: 'Look at the Consul cluster',
    input: { cluster: 'practice', namespace: 'course', name: 'consul' },
  }),
  createExample('Go on only while the Consul cluster is healthy', {
    action: 'stateful-apps:consul:health',
    id: 'health',
    name: 'Refuse to go on unless Consul is healthy',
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
        `Fails the task when the cluster is worse than this; from best to worst: ${HEALTH_STATES.join(
          ', ',
        )}. Left out, it never fails over the state`,
      ),
  })
  .strict();

const outputSchema = z.object({
  appId: z.string().describe('cluster/namespace/name'),
  state: state.describe('The verdict on the whole cluster'),
  reason: z.string().describe('Machine reason of the verdict'),
  sentence: z.string().describe('The verdict in a sentence'),
  report: z.string().describe('The status message, escaped for Markdown'),
  canLose: z
    .number()
    .optional()
    .describe(
      'How many more servers may be lost before writes stop; absent where it is not known',
    ),
  leader: z
    .string()
    .optional()
    .describe('The leader; absent where there is none or it is not known'),
});

/** `stateful-apps:consul:health`: the present verdict on a Consul cluster. */
export function createConsulHealthAction({ apps }: ActionDependencies) {
  return createTemplateAction({
    id: 'stateful-apps:consul:health',
    description:
      'Tells how a Consul cluster is, for use in later steps; fails when it is worse than a given state',
    examples: consulHealthExamples,
    supportsDryRun: true,
    schema: { input: () => inputSchema, output: () => outputSchema },
    async handler(ctx) {
      const { failWhenWorseThan, ...ref } = parseInput(inputSchema, ctx.input);
      const credentials = await ctx.getInitiatorCredentials();
      const appId = stringifyAppRef(ref);
      const view = await callApps(`The health of ${appId} is not known`, () =>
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
