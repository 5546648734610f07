import { TranslationFunction } from '@backstage/frontend-plugin-api';
import { Translate } from './translations/Translate';
import { statefulAppsTranslationRef } from './translations/translationRef';

/** Backstage's function for our texts, by the type that is quick to check. */
export function asTranslate(
  t: TranslationFunction<typeof statefulAppsTranslationRef.T>,
): Translate {
  return t as unknown as Translate;
}
