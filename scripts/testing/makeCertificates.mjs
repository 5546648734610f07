import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
// Enables TypeScript imports, as Backstage's CLI does.
require('@backstage/cli-node/config/nodeTransform.cjs');

/** The certificates with which the gateway's connections are tested, too. */
export const {
  makeCertificates,
} = require('../../plugins/kubernetes-backend-module-stateful-apps/src/__testUtils__/makeCertificates.ts');
