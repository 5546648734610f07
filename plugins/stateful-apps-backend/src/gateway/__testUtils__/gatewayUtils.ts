/* eslint-disable @backstage/no-relative-monorepo-imports -- The gateway module does not export its test helpers. */
export { eventually } from '../../../../kubernetes-backend-module-stateful-apps/src/__testUtils__/eventually';
export { kubernetesFeatures } from '../../../../kubernetes-backend-module-stateful-apps/src/__testUtils__/kubernetesFeatures';
