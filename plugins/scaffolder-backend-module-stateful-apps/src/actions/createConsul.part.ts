import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import {
  consulInputSchema,
  parseConsulInput,
} from '@stateful-apps/backstage-plugin-common';
import { createOutput } from '../create/createOutput';
import { createStep } from '../create/createStep';
import { ActionDependencies } from './ActionDependencies';
import { createConsulExamples } from './createConsul';

/** `stateful-apps:consul:create`: a Consul cluster, written or rendered. */
export function createConsulAction({ apps }: ActionDependencies) {
  return createTemplateAction({
    id: 'stateful-apps:consul:create',
    description:
      'Creates a Consul cluster whose servers find each other, keep apart and leave gracefully, or renders its manifests',
    examples: createConsulExamples,
    supportsDryRun: true,
    schema: { input: () => consulInputSchema, output: () => createOutput },
    async handler(ctx) {
      const { mode, targetPath } = ctx.input;
      const request = parseConsulInput(ctx.input);
      await createStep(ctx, { request, mode, targetPath, apps });
    },
  });
}
