export const annotationErrorMessages = {
  title: 'Invalid annotation on {{entity}}',
  fix: 'Correct the annotation in the entity’s catalog-info.yaml. This tab updates after the catalog refreshes the entity.',
} as const;
