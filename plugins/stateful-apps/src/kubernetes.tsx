import {
  coreExtensionData,
  createFrontendModule,
} from '@backstage/frontend-plugin-api';
import kubernetesPlugin from '@backstage/plugin-kubernetes/alpha';
import { lazy, Suspense } from 'react';

const StatefulTabLink = lazy(() =>
  import('./features/entity/StatefulTabLink').then(module => ({
    default: module.StatefulTabLink,
  })),
);

const kubernetesContentWithLink = kubernetesPlugin
  .getExtension('entity-content:kubernetes/kubernetes')
  .override({
    *factory(originalFactory) {
      const original = originalFactory();
      yield* original;
      yield coreExtensionData.reactElement(
        <>
          <Suspense fallback={null}>
            <StatefulTabLink />
          </Suspense>
          {original.get(coreExtensionData.reactElement)}
        </>,
      );
    },
  });

/**
 * Adds a link to the Stateful tab above the content of the Kubernetes tab. That
 * tab's configuration still applies.
 *
 * @public
 */
const kubernetesModule = createFrontendModule({
  pluginId: 'kubernetes',
  extensions: [kubernetesContentWithLink],
});

export default kubernetesModule;
