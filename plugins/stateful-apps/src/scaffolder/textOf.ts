import { ApiHolder } from '@backstage/core-plugin-api';
import { translationApiRef } from '@backstage/core-plugin-api/alpha';
import { asTranslate } from '../asTranslate';
import { Translate } from '../translations/Translate';
import { statefulAppsTranslationRef } from '../translations/translationRef';

/**
 * The text of the plugin outside of components.
 *
 * @throws Error while the reader's language is still being loaded.
 */
export function translatorOf(apis: ApiHolder): Translate {
  const snapshot = apis
    .get(translationApiRef)
    ?.getTranslation(statefulAppsTranslationRef);
  if (!snapshot?.ready) {
    throw new Error('The texts of the plugin are not loaded. Try again.');
  }
  return asTranslate(snapshot.t);
}
