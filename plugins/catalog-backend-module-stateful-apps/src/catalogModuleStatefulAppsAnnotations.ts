import { createBackendModule } from '@backstage/backend-plugin-api';
import {
  CatalogModelSources,
  createCatalogModelLayer,
} from '@backstage/catalog-model/alpha';
import { catalogModelExtensionPoint } from '@backstage/plugin-catalog-node/alpha';
import { ANNOTATION_STATEFULSET } from '@stateful-apps/backstage-plugin-common';

/** What the catalog is told of our annotations on entities. */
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
