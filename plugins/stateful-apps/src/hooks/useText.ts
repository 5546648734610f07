import { useTranslationRef } from '@backstage/core-plugin-api/alpha';
import { asTranslate } from '../asTranslate';
import { statefulAppsTranslationRef } from '../translation';
import { Translate } from '../Translate';

/** The text of the plugin in the reader's language. */
export function useText(): Translate {
  return asTranslate(useTranslationRef(statefulAppsTranslationRef).t);
}
