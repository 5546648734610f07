import {
  createTemplateAction,
  TemplateExample,
} from '@backstage/plugin-scaffolder-node';
import { stringifyAppRef } from '@stateful-apps/backstage-plugin-common';
import { z } from 'zod/v3';
import { callApps } from '../lib/errors';
import { appRefShape, parseInput } from '../lib/input';
import { countChanges, logChanges, objectName } from '../lib/log';
import { runOnce } from '../lib/runOnce';
import { ActionDependencies } from './ActionDependencies';
import { createExample } from './createExample';

/** What stands beside the action in the list of installed actions. */
export const deleteAppExamples: TemplateExample[] = [
  createExample('Delete an app and keep its claims and Secrets', {
    action: 'stateful-apps:delete',
    id: 'delete',
    name: 'Delete the web app',
    input: { cluster: 'practice', namespace: 'course', name: 'pages' },
  }),
  createExample('Delete an app with all data and keys', {
    action: 'stateful-apps:delete',
    id: 'delete',
    name: 'Delete the Consul cluster with its data',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'registry',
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
        'Whether the volume claims of its identities go too, and their data with them; kept unless true',
      ),
    deleteSecrets: z
      .boolean()
      .default(false)
      .describe(
        'Whether its Secrets go too: gossip key, certificates, bootstrap token; kept unless true',
      ),
  })
  .strict();

const outputSchema = z.object({
  appId: z.string().describe('cluster/namespace/name'),
  changes: z.number().describe('How many objects were deleted'),
  kept: z
    .array(z.string())
    .describe(
      'Claims and Secrets that still exist, for example Secret course/consul-gossip',
    ),
});

/** `stateful-apps:delete`: deletes an app that was created through here. */
export function createDeleteAction({ apps }: ActionDependencies) {
  return createTemplateAction({
    id: 'stateful-apps:delete',
    description:
      'Deletes a stateful app that was created here; its claims and Secrets are kept unless asked otherwise, and listed either way',
    examples: deleteAppExamples,
    supportsDryRun: true,
    schema: { input: () => inputSchema, output: () => outputSchema },
    async handler(ctx) {
      const input = parseInput(inputSchema, ctx.input);
      const { deleteClaims, deleteSecrets, ...ref } = input;
      const appId = stringifyAppRef(ref);
      const dryRun = ctx.isDryRun === true;
      const credentials = await ctx.getInitiatorCredentials();
      const result = await runOnce(ctx, `delete.${appId}`, async () => {
        const answer = await callApps(`${appId} was not deleted`, () =>
          apps.deleteApp(
            { ref, deleteClaims, deleteSecrets },
            { credentials, dryRun, signal: ctx.signal },
          ),
        );
        logChanges(answer.changes, ctx.logger);
        if (answer.failure) {
          const { object, message, next } = answer.failure;
          throw new Error(
            `${appId} is not wholly deleted: ${objectName(
              object,
            )}: ${message} ${next}`,
          );
        }
        return answer;
      });
      const deleted = countChanges(result.changes);
      const kept = result.changes
        .filter(({ change }) => change === 'kept')
        .map(({ object }) => objectName(object));
      ctx.logger.info(
        `${appId}: ${deleted} objects ${
          dryRun ? 'would be deleted' : 'deleted'
        }, ${kept.length} kept.`,
      );
      if (kept.length > 0) {
        ctx.logger.info(
          'What is kept is used again by an app that is created with the same name.',
        );
      }
      ctx.output('appId', appId);
      ctx.output('changes', deleted);
      ctx.output('kept', kept);
    },
  });
}
