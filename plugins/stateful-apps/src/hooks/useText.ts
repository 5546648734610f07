import { useTranslationRef } from '@backstage/core-plugin-api/alpha';
import { asTranslate } from '../asTranslate';
import { statefulAppsTranslationRef } from '../translations/translationRef';
import { Translate } from '../translations/Translate';

/** The text of the plugin in the reader's language. */
export function useText(): Translate {
  return asTranslate(useTranslationRef(statefulAppsTranslationRef).t);
}
