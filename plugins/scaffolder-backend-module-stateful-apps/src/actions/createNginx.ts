import { TemplateExample } from '@backstage/plugin-scaffolder-node';
import { parseNginxInput } from '@stateful-apps/backstage-plugin-common';
import { nginxInputSchema } from '@stateful-apps/backstage-plugin-common/internal';
import { createOutput, createStep } from '../lib/create';
import { completeInput } from '../lib/normalizeInput';
import { defineAction } from './defineAction';
import { createExample } from './createExample';

const action = 'stateful-apps:nginx:create';

export const createNginxExamples: TemplateExample[] = [
  createExample(
    'Create two replicas, each with a generated page that shows its name',
    {
      action,
      id: 'create',
      name: 'Create nginx with two replicas',
      input: { cluster: 'practice', namespace: 'course', name: 'pages' },
    },
  ),
  createExample('Create two replicas with custom pages', {
    action,
    id: 'create',
    name: 'Create nginx with two pages',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'greetings',
      entityRef: 'component:default/greetings',
      entity: { owner: 'group:default/guests', title: 'Greetings' },
      html: {
        source: 'inline',
        pages: { '0': '<h1>Good morning</h1>', '1': '<h1>Good night</h1>' },
      },
      volume: { type: 'claim', size: '500Mi' },
    },
  }),
  createExample('Serve one folder of a Git repository per replica', {
    action,
    id: 'create',
    name: 'Create nginx from a repository',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'sites',
      html: {
        source: 'git',
        repository: 'https://example.com/team/sites',
        ref: 'main',
      },
      volume: { type: 'emptyDir' },
    },
  }),
  createExample('Render the manifests for a pull request', {
    action,
    id: 'render',
    name: 'Render nginx with three replicas',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'pages',
      replicas: 3,
      mode: 'render',
      targetPath: 'manifests',
      useDefaults: true,
      protectClaims: true,
    },
  }),
];

/**
 * `stateful-apps:nginx:create`: applies or renders nginx with separate pages
 * per replica.
 */
export const createNginxAction = defineAction({
  id: 'stateful-apps:nginx:create',
  description:
    'Creates an nginx StatefulSet in which each replica serves its own HTML files, or renders its manifests',
  examples: createNginxExamples,
  target: 'new',
  input: nginxInputSchema,
  output: createOutput,
  async handler(ctx, context) {
    const input = completeInput(ctx.input, nginxInputSchema);
    const { mode, targetPath, protectClaims, useDefaults, gitLfs } = input;
    const request = parseNginxInput(input);
    await createStep(ctx, {
      request,
      mode,
      targetPath,
      useDefaults,
      protectClaims,
      gitLfs,
      ...context,
    });
  },
});
