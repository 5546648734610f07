import { ClaimView } from '@stateful-apps/backstage-plugin-common';
import { claimSize } from '../model/format';
import { Translate } from '../translations/Translate';
import { visibleText } from '../model/text';

/** Claims as rows of text: name, phase, size, class, where. */
export function claimRows(
  claims: ClaimView[],
  t: Translate,
): Array<{ key: string; cells: string[] }> {
  return claims.map(claim => ({
    key: claim.name,
    cells: [
      visibleText(claim.name),
      claim.phase,
      claimSize(claim, t) ?? '–',
      visibleText(claim.storageClass ?? t('board.volumes.noClass')),
      visibleText(claim.pinnedTo?.join(', ') || '–'),
    ],
  }));
}
