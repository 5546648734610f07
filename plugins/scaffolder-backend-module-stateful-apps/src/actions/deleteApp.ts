import { TemplateExample } from '@backstage/plugin-scaffolder-node';
import { stringifyAppRef } from '@stateful-apps/backstage-plugin-common';
import {
  describeUnknown,
  formatAppName,
  listKept,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';
import { explainError, isTransient } from '../lib/errors';
import { appRefShape, changedField, parseInput } from '../lib/input';
import { countChanges, logChanges, objectName } from '../lib/log';
import { runOnce } from '../lib/runOnce';
import { defineAction } from './defineAction';
import { createExample } from './createExample';

export const deleteAppExamples: TemplateExample[] = [
  createExample('Delete an app and keep its PVCs and Secrets', {
    action: 'stateful-apps:delete',
    id: 'delete',
    name: 'Delete the web app',
    input: { cluster: 'practice', namespace: 'course', name: 'pages' },
  }),
  createExample('Delete an app that has no PVCs, and so all its data', {
    action: 'stateful-apps:delete',
    id: 'delete',
    name: 'Delete the Consul cluster of the course',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'registry',
      deleteData: true,
    },
  }),
  createExample('Delete an app with its PVCs, data and Secrets', {
    action: 'stateful-apps:delete',
    id: 'delete',
    name: 'Delete the Consul cluster with its data',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'vault-store',
      deleteClaims: true,
      deleteSecrets: true,
    },
  }),
];

const inputSchema = z
  .object({
    ...appRefShape,
    deleteClaims: z
      .boolean()
      .default(false)
      .describe(
        "Also deletes the app's PVCs and the data on them. Default: false",
      ),
    deleteData: z
      .boolean()
      .default(false)
      .describe(
        'Accepts the loss of data that no PVC keeps. Required for an app without PVCs, unless it serves generated pages. It deletes no PVC. Default: false',
      ),
    deleteSecrets: z
      .boolean()
      .default(false)
      .describe(
        "Also deletes the app's Secrets: gossip key, certificates and bootstrap token. Default: false",
      ),
  })
  .strict();

const outputSchema = z.object({
  changed: changedField.optional(),
  appId: z.string().describe('cluster/namespace/name'),
  changes: z.number().describe('How many objects were deleted'),
  kept: z
    .array(z.string())
    .describe(
      'What remains: PVCs, retained PersistentVolumes, Secrets, pods, VolumeSnapshots and backups, for example Secret course/consul-gossip',
    ),
});

/** `stateful-apps:delete`: deletes an app that this plugin created. */
export const deleteAction = defineAction({
  id: 'stateful-apps:delete',
  description:
    'Deletes a stateful app that this plugin created. Its PVCs and Secrets are kept by default, and are always listed. An app without PVCs requires deleteData',
  examples: deleteAppExamples,
  target: 'existing',
  input: inputSchema,
  output: outputSchema,
  async handler(ctx, context) {
    const { apps, credentials } = context;
    const input = parseInput(inputSchema, ctx.input);
    const { deleteClaims, deleteData, deleteSecrets, ...ref } = input;
    const appId = stringifyAppRef(ref);
    const dryRun = ctx.isDryRun === true;
    const result = await runOnce(ctx, `delete.${appId}`, async () => {
      ctx.signal?.throwIfAborted();
      // Without the signal: a user who may cancel the task must not leave the app half deleted.
      const answer = await apps
        .deleteApp(
          { ref, deleteClaims, deleteData, deleteSecrets },
          { credentials, dryRun },
        )
        .catch(cause => {
          const failure =
            !dryRun && isTransient(cause)
              ? `The deletion of ${formatAppName(ref)} was not confirmed, and may have happened. Run the task again. Cause`
              : `${formatAppName(ref)} was not deleted`;
          throw new Error(`${failure}: ${explainError(cause)}`, { cause });
        });
      if (answer.loss) ctx.logger.warn(answer.loss);
      logChanges(answer.changes, ctx.logger);
      for (const task of answer.followUp ?? []) ctx.logger.warn(task);
      if (answer.failure) {
        const { object, message, next } = answer.failure;
        const state =
          countChanges(answer.changes) > 0 ? 'completely deleted' : 'deleted';
        throw new Error(
          `${formatAppName(ref)} was not ${state}: ${objectName(object)}: ${message} ${next}`,
        );
      }
      return answer;
    });
    const deleted = countChanges(result.changes);
    const kept = listKept(ref.namespace, result);
    const listed = listKept(ref.namespace, { changes: result.changes });
    for (const line of kept.slice(listed.length))
      ctx.logger.info(`  kept      ${line}`);
    const unknown = describeUnknown(result.remains?.unknown);
    if (unknown) ctx.logger.warn(unknown);
    ctx.logger.info(
      `${formatAppName(ref)}: ${deleted} ${deleted === 1 ? 'object' : 'objects'} ${dryRun ? 'would be deleted' : 'deleted'}, ${kept.length} kept.`,
    );
    if (listed.length > 0) {
      ctx.logger.info(
        'A new app with the same name and owner reuses the kept objects.',
      );
    }
    ctx.output('appId', appId);
    ctx.output('changed', deleted > 0);
    ctx.output('changes', deleted);
    ctx.output('kept', kept);
  },
});
