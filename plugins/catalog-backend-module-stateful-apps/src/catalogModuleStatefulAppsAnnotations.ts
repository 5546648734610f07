import { createBackendModule } from '@backstage/backend-plugin-api';
import {
  CatalogModelSources,
  createCatalogModelLayer,
} from '@backstage/catalog-model/alpha';
import { catalogModelExtensionPoint } from '@backstage/plugin-catalog-node/alpha';
import { ANNOTATION_STATEFULSET } from '@stateful-apps/backstage-plugin-common';

/** The plugin's entity annotations, as a layer of the catalog model. */
const statefulAppsModelLayer = createCatalogModelLayer({
  layerId: 'stateful-apps.io/annotations',
  builder: model => {
    model.addAnnotation({
      name: ANNOTATION_STATEFULSET,
      title: 'StatefulSet',
      description:
        'The StatefulSet of a stateful app, as [cluster/]namespace/name. Separate several with commas. Shows its replicas, volumes and members on the Stateful tab. Grants no permissions: ownership comes from the annotation stateful-apps.io/entity on the StatefulSet.',
      schema: {
        jsonSchema: {
          type: 'string',
          minLength: 3,
          maxLength: 4096,
          examples: ['course/consul', 'prod/course/consul'],
        },
      },
    });
  },
});

/**
 * Declares the annotations of stateful apps in the catalog model.
 *
 * @remarks
 *
 * Once a catalog has any model layer, it processes all entities with the model
 * and keeps only the relations that the model declares.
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
