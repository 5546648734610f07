import { TemplateExample } from '@backstage/plugin-scaffolder-node';
import {
  RepairRequest,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  describeRun,
  escapeMarkdown,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';
import { callApps } from '../lib/errors';
import { appRefShape, changedField, parseInput } from '../lib/input';
import {
  awaitApproval,
  describeEarlierStop,
  findApproval,
} from '../lib/operations/awaitApproval';
import { logPlan, awaitPlan } from '../lib/operations/awaitPlan';
import { followRun, requireDone } from '../lib/operations/followRun';
import { repairPath } from '../lib/operations/links';
import { summarize, summaryShape } from '../lib/operations/result';
import { requireConsul } from '../lib/requireConsul';
import { prepareOrResume } from '../lib/runOnce';
import { defineAction } from './defineAction';
import { createExample } from './createExample';

export const repairConsulExamples: TemplateExample[] = [
  createExample(
    'Recover from quorum loss, after an operator approves the plan',
    {
      action: 'stateful-apps:consul:repair',
      id: 'repair',
      name: 'Recover from quorum loss',
      input: { cluster: 'practice', namespace: 'course', name: 'consul' },
    },
  ),
];

const QUORUM: RepairRequest = { repair: 'quorum' };

const inputSchema = z
  .object({
    ...appRefShape,
    timeoutSeconds: z
      .number()
      .int()
      .min(60)
      .max(86_400)
      .default(3_600)
      .describe(
        'How long to wait for the approval of the plan, 60 to 86400 seconds. Default: 3600',
      ),
  })
  .strict();

const outputSchema = z.object({
  changed: changedField,
  appId: z.string().describe('cluster/namespace/name'),
  repaired: z
    .boolean()
    .describe('Whether a repair ran; false if quorum is not lost'),
  repairId: z
    .string()
    .optional()
    .describe("ID of the repair on the app's tab; absent if no repair ran"),
  ...summaryShape,
  report: z.string().describe('What was done and what was lost, as Markdown'),
});

/**
 * `stateful-apps:consul:repair`: plans a quorum repair, waits for its approval,
 * and follows it.
 */
export const repairConsulAction = defineAction({
  id: 'stateful-apps:consul:repair',
  description:
    "Plans the recovery of a Consul cluster from quorum loss, and follows the repair once a user has approved it, in the form or on the app's tab. Changes nothing if quorum is not lost",
  examples: repairConsulExamples,
  target: 'existing',
  reportsStatus: true,
  input: inputSchema,
  output: outputSchema,
  async handler(ctx, context) {
    const { apps, appUrl, credentials, logger, signal } = context;
    const input = parseInput(inputSchema, ctx.input);
    const { timeoutSeconds, ...ref } = input;
    const appId = stringifyAppRef(ref);
    ctx.output('appId', appId);
    const find = () =>
      findApproval(ref, QUORUM, `repair.${appId}.before`, context);
    let runId: string | undefined;
    const earlier = await prepareOrResume(
      ctx,
      `repair.${appId}.prepared`,
      async () => {
        const view = await callApps(`${appId} was not changed`, () =>
          apps.getApp(ref, { credentials, signal }),
        );
        requireConsul(view);

        const found = await find();
        runId = found.runId;
        if (runId) return found.before;
        const { off, isOffForAll } = found.repairs;
        const page = `${appUrl}${repairPath(view, QUORUM)}`;
        if (view.verdict.state !== 'healthy')
          logger.warn(`The plan and its prechecks: ${page}`);
        const { plan, refusal } = await awaitPlan(
          view,
          QUORUM,
          context,
          // If no user can approve the plan, do not wait for pending prechecks.
          isOffForAll ? 0 : undefined,
        );
        if (refusal) {
          // A repair that was approved during the wait makes the prechecks fail.
          ({ runId } = await find());
          if (runId) return found.before;
        }
        if (refusal?.guard === 'QuorumLost' && refusal.outcome === 'fail') {
          logger.info(`No quorum repair is needed. ${refusal.sentence}`);
          const stop = describeEarlierStop(found.repairs, QUORUM, found.before);
          ctx.output('changed', false);
          ctx.output('repaired', false);
          ctx.output('report', escapeMarkdown(refusal.sentence));
          ctx.output(
            'summary',
            summarize(
              ref,
              `${stop ?? 'No quorum repair ran.'} ${refusal.sentence}`,
              appUrl,
            ),
          );
          return undefined;
        }
        logPlan(ref, QUORUM, plan, logger);
        if (isOffForAll) {
          throw new Error(
            `${appId} was not changed: no user can approve the repair. ${off} The plan: ${page}`,
          );
        }
        if (refusal) {
          throw new Error(
            `${appId} was not changed: a precheck blocks the repair. ${refusal.sentence}`,
          );
        }
        if (ctx.isDryRun) return found.before;
        if (off) logger.warn(`You cannot approve it yourself. ${off}`);
        logger.warn(
          `Waiting for a user to review and approve the plan: ${page}`,
        );
        return found.before;
      },
    );
    if (!earlier) return;
    if (ctx.isDryRun) {
      logger.info('Dry run: nothing is repaired.');
      ctx.output('summary', 'Dry run: nothing was repaired.');
      ctx.output('changed', true);
      return;
    }
    runId ??= await awaitApproval(ref, QUORUM, earlier, {
      ...context,
      timeoutSeconds,
    });
    const run = await followRun(ref, runId, context);
    logger.info(`Approved by ${run.approvedBy}.`);
    ctx.output('repairId', runId);
    ctx.output('report', describeRun(run));
    requireDone(run);
    ctx.output('summary', summarize(ref, run, appUrl));
    ctx.output('changed', true);
    ctx.output('repaired', true);
    logger.info(`${appId} is repaired. ${run.why ?? ''}`);
  },
});
