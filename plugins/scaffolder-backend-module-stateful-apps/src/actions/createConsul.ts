import { TemplateExample } from '@backstage/plugin-scaffolder-node';
import { parseConsulInput } from '@stateful-apps/backstage-plugin-common';
import {
  clientAccessScript,
  consulInputSchema,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';
import { createOutput, createStep } from '../lib/create';
import { completeInput } from '../lib/normalizeInput';
import { defineAction } from './defineAction';
import { createExample } from './createExample';

const action = 'stateful-apps:consul:create';

export const createConsulExamples: TemplateExample[] = [
  createExample('Create a training cluster: three servers without volumes', {
    action,
    id: 'create',
    name: 'Create a Consul cluster',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'registry',
      preset: 'course',
    },
  }),
  createExample('Create a cluster with PVCs, gossip encryption, TLS and ACLs', {
    action,
    id: 'create',
    name: 'Create a Consul cluster',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'vault-store',
      entityRef: 'component:default/vault-store',
      entity: { owner: 'guests' },
      preset: 'recommended',
      persistence: { type: 'claim', size: '2Gi' },
      backupSchedule: '6h',
    },
  }),
  createExample('Create a single test server in a new namespace', {
    action,
    id: 'create',
    name: 'Create a single Consul server',
    input: {
      cluster: 'practice',
      namespace: 'lab',
      name: 'solo',
      servers: 1,
      persistence: { type: 'emptyDir' },
      gossipEncryption: false,
      tls: false,
      acls: false,
      antiAffinity: { type: 'off' },
    },
  }),
  createExample('Render the manifests for a pull request', {
    action,
    id: 'render',
    name: 'Render a Consul cluster',
    input: {
      cluster: 'practice',
      namespace: 'course',
      name: 'registry',
      mode: 'render',
      targetPath: 'manifests',
      useDefaults: true,
      protectClaims: true,
      tls: true,
      acls: true,
      entityRef: 'component:default/registry',
    },
  }),
];

/** `stateful-apps:consul:create`: applies or renders a Consul cluster. */
export const createConsulAction = defineAction({
  id: 'stateful-apps:consul:create',
  description:
    'Creates a Consul cluster with auto-join, anti-affinity and graceful leave, or renders its manifests',
  examples: createConsulExamples,
  target: 'new',
  input: consulInputSchema,
  output: createOutput.extend({
    clientAccess: z
      .string()
      .describe(
        'The shell commands that get a client the CA and a token of its own; empty without TLS and ACLs',
      ),
  }),
  async handler(ctx, context) {
    const input = completeInput(ctx.input, consulInputSchema);
    const { mode, targetPath, protectClaims, useDefaults } = input;
    const request = parseConsulInput(input);
    const { security } = await createStep(ctx, {
      request,
      mode,
      targetPath,
      useDefaults,
      protectClaims,
      ...context,
    });
    const commands = clientAccessScript(request.ref, security);
    ctx.output('clientAccess', commands);
    // A template need not show the output.
    if (commands && mode !== 'render' && !ctx.isDryRun)
      ctx.logger.info(`To connect a client:\n${commands}`);
  },
});
