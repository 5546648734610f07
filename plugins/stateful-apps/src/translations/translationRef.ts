import { createTranslationRef } from '@backstage/core-plugin-api/alpha';
import { messages } from './messages';

/**
 * The translatable text of the plugin. Status messages and reasons come from
 * the backend and are always in English.
 *
 * @public
 */
export const statefulAppsTranslationRef: ReturnType<
  typeof createTranslationRef<'plugin.stateful-apps', typeof messages, {}>
> = createTranslationRef({
  id: 'plugin.stateful-apps',
  messages,
});
