import { checkPages } from '@stateful-apps/backstage-plugin-common/internal';
import { Translate } from '../../translations/Translate';
import { asPlainText } from './problems';

/** What the create action would say about inline pages, each after its field's label. */
export function pageProblems(
  pages: Record<string, string>,
  replicas: number,
  t: Translate,
): string[] {
  if (Object.keys(pages).length === 0) return [t('create.pages.noPage')];
  return checkPages(pages, replicas).map(({ ordinal, sentence }) =>
    asPlainText(
      ordinal === undefined
        ? sentence
        : `${t('create.pages.page', { ordinal })}: ${sentence}`,
    ),
  );
}
