import { mockApis } from '@backstage/frontend-test-utils';
import { asTranslate } from '../translations/Translate';
import { statefulAppsTranslationRef } from '../translations/translationRef';

const snapshot = mockApis
  .translation()
  .getTranslation(statefulAppsTranslationRef);
if (!snapshot.ready) throw new Error('The English text must load at once');

/** Looks up the English text, for tests of models. */
export const t = asTranslate(snapshot.t);
