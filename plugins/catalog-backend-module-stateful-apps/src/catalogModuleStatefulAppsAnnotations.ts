import { createBackendModule } from '@backstage/backend-plugin-api';
import { CatalogModelSources } from '@backstage/catalog-model/alpha';
import { catalogModelExtensionPoint } from '@backstage/plugin-catalog-node/alpha';
import { statefulAppsModelLayer } from './statefulAppsModelLayer';

/**
 * Declares the annotations of stateful apps to the catalog's model.
 *
 * @remarks
 *
 * With its first layer a catalog processes all of its entities by the model,
 * and keeps only the relations that are declared there.
 *
 * @public
 */
export const catalogModuleStatefulAppsAnnotations = createBackendModule({
  pluginId: 'catalog',
  moduleId: 'stateful-apps-annotations',
  register(env) {
    env.registerInit({
      deps: { model: catalogModelExtensionPoint },
      async init({ model }) {
        model.addModelSource(
          CatalogModelSources.static([statefulAppsModelLayer]),
        );
      },
    });
  },
});
