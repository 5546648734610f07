/**
 * Labels and annotations by which a StatefulSet is linked to its catalog
 * entity.
 */
export function entityMarks(component: string) {
  return {
    labels: {
      'backstage.io/kubernetes-id': component,
      'stateful-apps.io/entity': `component.default.${component}`,
    },
    annotations: {
      'stateful-apps.io/entity': `component:default/${component}`,
    },
  };
}
