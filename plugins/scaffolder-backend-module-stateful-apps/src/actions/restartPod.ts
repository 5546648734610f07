import { TemplateExample } from '@backstage/plugin-scaffolder-node';
import { stringifyAppRef } from '@stateful-apps/backstage-plugin-common';
import { z } from 'zod/v3';
import {
  appRefShape,
  changedField,
  parseInput,
  reasonShape,
  riskCodesOf,
  risksShape,
} from '../lib/input';
import { runLossless } from '../lib/operations/runLossless';
import { defineAction } from './defineAction';
import { createExample } from './createExample';

export const restartPodExamples: TemplateExample[] = [
  createExample('Restart one server of a Consul cluster', {
    action: 'stateful-apps:pod:restart',
    id: 'restart',
    name: 'Restart consul-1',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'consul',
      ordinal: 1,
      reason: 'It uses more memory than the others',
    },
  }),
];

const inputSchema = z
  .object({
    ...appRefShape,
    ordinal: z
      .number()
      .int()
      .min(0)
      .max(2_147_483_647)
      .describe("The pod's ordinal, such as 1 for consul-1"),
    ...risksShape,
    ...reasonShape,
  })
  .strict();

const outputSchema = z.object({
  changed: changedField,
  appId: z.string().describe('cluster/namespace/name'),
  repairId: z
    .string()
    .optional()
    .describe("ID of the restart on the app's tab; absent in a dry run"),
});

/** `stateful-apps:pod:restart`: deletes one pod if the app tolerates it. */
export const restartPodAction = defineAction({
  id: 'stateful-apps:pod:restart',
  description:
    'Deletes one pod of a stateful app and waits until the app has recovered. Refused if quorum or data would be lost. A Consul leader transfers leadership first',
  examples: restartPodExamples,
  target: 'existing',
  run: 'operation',
  input: inputSchema,
  output: outputSchema,
  async handler(ctx, context) {
    const { logger } = context;
    const input = parseInput(inputSchema, ctx.input);
    const { ordinal, reason, acceptsRisks, ...ref } = input;
    const appId = stringifyAppRef(ref);
    const { run, isOld } = await runLossless(
      { ref },
      { repair: 'restart-pod', ordinal },
      reason,
      { ...context, acceptsRisks: riskCodesOf(acceptsRisks) },
    );
    if (run && !isOld)
      logger.info(`${ref.name}-${ordinal} was restarted. ${run.why}`);
    ctx.output('appId', appId);
    ctx.output('changed', !isOld);
    ctx.output('repairId', run?.id);
  },
});
