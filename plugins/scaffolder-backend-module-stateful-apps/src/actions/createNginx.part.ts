import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import {
  nginxInputSchema,
  parseNginxInput,
} from '@stateful-apps/backstage-plugin-common';
import { createOutput } from '../create/createOutput';
import { createStep } from '../create/createStep';
import { ActionDependencies } from './ActionDependencies';
import { createNginxExamples } from './createNginx';

/** `stateful-apps:nginx:create`: nginx with a page of its own for each identity, written or rendered. */
export function createNginxAction({ apps }: ActionDependencies) {
  return createTemplateAction({
    id: 'stateful-apps:nginx:create',
    description:
      'Creates nginx with identities of their own, each with its own set of html files, or renders its manifests',
    examples: createNginxExamples,
    supportsDryRun: true,
    schema: { input: () => nginxInputSchema, output: () => createOutput },
    async handler(ctx) {
      const { mode, targetPath } = ctx.input;
      const request = parseNginxInput(ctx.input);
      await createStep(ctx, { request, mode, targetPath, apps });
    },
  });
}
