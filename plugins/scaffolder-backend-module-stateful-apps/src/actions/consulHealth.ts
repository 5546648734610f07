import { TemplateExample } from '@backstage/plugin-scaffolder-node';
import {
  AppRef,
  AppView,
  HEALTH_STATES,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  awaitedForService,
  formatAppName,
  escapeMarkdown,
  isWorse,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';
import { callApps } from '../lib/errors';
import { appRefShape, parseInput } from '../lib/input';
import { RepairContext } from '../lib/operations/context';
import {
  earlierResultShape,
  watchActionRequired,
} from '../lib/operations/result';
import { requireConsul } from '../lib/requireConsul';
import { pollUntil } from '../lib/wait';
import { defineAction } from './defineAction';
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
        `Fails the task if the cluster's state is worse than this. From best to worst: ${HEALTH_STATES.join(', ')}. Default: no state fails the task`,
      ),
    waitSeconds: z
      .number()
      .int()
      .min(1)
      .max(3600)
      .optional()
      .describe(
        'Waits up to this long for a leader and a known state, and fails without them or on Action required. 1 to 3600. Default: no wait',
      ),
    failOnMissingData: z
      .boolean()
      .optional()
      .describe(
        'Fails the task if the StatefulSet was recreated empty, and a backup has its former data. Default: false',
      ),
    ...earlierResultShape,
  })
  .strict();

const outputSchema = z.object({
  appId: z.string().describe('cluster/namespace/name'),
  state: state.describe("The cluster's overall state"),
  reason: z.string().describe('The reason code of the status'),
  sentence: z.string().describe('The status message'),
  report: z.string().describe('The status message, escaped for Markdown'),
  summary: z
    .string()
    .describe('The state and the failure tolerance, as Markdown'),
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
export const consulHealthAction = defineAction({
  id: 'stateful-apps:consul:health',
  description:
    'Reports the status of a Consul cluster to later steps, and optionally fails if it is worse than a given state',
  examples: consulHealthExamples,
  target: 'existing',
  reportsStatus: true,
  input: inputSchema,
  output: outputSchema,
  async handler(ctx, context) {
    const {
      failWhenWorseThan,
      waitSeconds,
      failOnMissingData,
      earlierResult: _,
      ...ref
    } = parseInput(inputSchema, ctx.input);
    // A dry run has repaired nothing, so there is no result to wait for.
    const view =
      waitSeconds && !ctx.isDryRun
        ? await awaitService(ref, waitSeconds, context)
        : await readConsul(ref, context);
    const warning = failOnMissingData
      ? await checkData(view, context)
      : undefined;
    const { verdict, quorum } = view;
    ctx.logger.info(
      `${formatAppName(ref)} is ${verdict.state}: ${verdict.sentence}`,
    );
    if (quorum) {
      ctx.logger.info(`Leader: ${quorum.leader ?? 'none'}. ${quorum.sentence}`);
    }
    ctx.output('appId', stringifyAppRef(ref));
    ctx.output('state', verdict.state);
    ctx.output('reason', verdict.reason);
    ctx.output('sentence', verdict.sentence);
    ctx.output(
      'report',
      escapeMarkdown([verdict.sentence, warning].filter(Boolean).join(' ')),
    );
    ctx.output('summary', escapeMarkdown(summarizeHealth(view, warning)));
    ctx.output('canLose', quorum?.canLose);
    ctx.output('leader', quorum?.leader);
    if (failWhenWorseThan && isWorse(verdict.state, failWhenWorseThan)) {
      throw new Error(
        `${formatAppName(ref)} is ${verdict.state}, which is worse than ${failWhenWorseThan}: ${verdict.sentence}`,
      );
    }
  },
});

const STATE_NAMES = {
  healthy: 'Healthy',
  healing: 'Healing',
  unknown: 'Unknown',
  'needs-person': 'Action required',
};

/** A cluster that is healing needs no one, and its details are outdated within seconds. */
function summarizeHealth(
  { verdict, quorum }: AppView,
  warning?: string,
): string {
  return [
    warning,
    `Status: ${STATE_NAMES[verdict.state]}.`,
    isWorse(verdict.state, 'healing') && verdict.sentence,
    quorum?.sentence ?? 'The failure tolerance is unknown.',
  ]
    .filter(Boolean)
    .join(' ');
}

async function readConsul(
  ref: AppRef,
  { apps, credentials, signal }: RepairContext,
): Promise<AppView> {
  const view = await callApps(
    `Cannot read the status of ${formatAppName(ref)}`,
    () => apps.getApp(ref, { credentials, signal }),
  );
  requireConsul(view);
  return view;
}

/** @throws Error if action is required, or the cluster does not serve in time. */
async function awaitService(
  ref: AppRef,
  seconds: number,
  context: RepairContext,
): Promise<AppView> {
  const { clock, logger } = context;
  const isStuck = watchActionRequired();
  let awaited: string | undefined;
  const served = await pollUntil(
    async () => {
      const view = await readConsul(ref, context);
      const { verdict } = view;
      if (isStuck(view, clock.now()))
        throw new Error(
          `Action required for ${formatAppName(ref)}. ${verdict.sentence}`,
        );
      const next =
        verdict.state === 'needs-person'
          ? 'a status other than Action required'
          : awaitedForService(view);
      if (next && next !== awaited)
        logger.warn(
          `${formatAppName(ref)}: waiting for ${next}. ${verdict.sentence}`,
        );
      awaited = next;
      return awaited ? undefined : view;
    },
    { ...context, intervalMs: 1_000, deadline: clock.now() + seconds * 1_000 },
  );
  if (served) return served;
  throw new Error(
    `${formatAppName(ref)}: waited ${seconds} seconds for ${awaited}, without success. Select Retry to wait again.`,
  );
}

/**
 * @returns a warning if many keys are gone, which can be intended.
 * @throws Error if the StatefulSet was recreated empty.
 */
async function checkData(
  view: AppView,
  { apps, credentials, signal }: RepairContext,
): Promise<string | undefined> {
  // The list is newer than the app's status, but not every user may read it.
  const listed = await apps.backups
    .list(view.ref, { credentials, signal })
    .catch(() => undefined);
  const missing = (listed?.status ?? view.backup)?.missingData;
  if (missing?.reason !== 'Recreated') return missing?.message;
  throw new Error(
    `${missing.message} Restore a backup, or accept the loss on the app's tab.`,
  );
}
