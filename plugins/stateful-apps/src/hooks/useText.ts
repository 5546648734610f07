import { useTranslationRef } from '@backstage/core-plugin-api/alpha';
import { asTranslate, Translate } from '../translations/Translate';
import { statefulAppsTranslationRef } from '../translations/translationRef';

/** The plugin's messages in the user's language. */
export function useText(): Translate {
  return asTranslate(useTranslationRef(statefulAppsTranslationRef).t);
}
