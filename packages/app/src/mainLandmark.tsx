import {
  coreExtensionData,
  ExtensionFactoryMiddleware,
} from '@backstage/frontend-plugin-api';

/** Backstage pages that have no main landmark. All other pages have one. */
const WITHOUT_LANDMARK = new Set([
  'page:catalog',
  'page:home',
  'page:notifications',
  'page:search',
  'sub-page:scaffolder/actions',
  'sub-page:scaffolder/tasks',
  'sub-page:scaffolder/templates',
  'sub-page:scaffolder/templating-extensions',
  'sub-page:user-settings/auth-providers',
  'sub-page:user-settings/feature-flags',
  'sub-page:user-settings/general',
]);

/**
 * Gives every page a main landmark, which screen readers use to skip the
 * sidebar.
 */
export const mainLandmark: ExtensionFactoryMiddleware = (
  originalFactory,
  { node },
) => {
  const original = originalFactory();
  if (!WITHOUT_LANDMARK.has(node.spec.id)) return original;
  const element = original.get(coreExtensionData.reactElement);
  // The later of two outputs of the same kind wins.
  return [...original, coreExtensionData.reactElement(<main>{element}</main>)];
};
