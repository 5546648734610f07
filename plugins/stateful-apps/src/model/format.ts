import { ClaimView } from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../translations/Translate';
import { formatBytes } from '../viewModel/formatBytes';

/** The size of a claim, with the one that it asks for where that is another. */
export function claimSize(
  { requestedBytes, actualBytes }: ClaimView,
  t: Translate,
): string | undefined {
  const size = actualBytes ?? requestedBytes;
  if (size === undefined) return undefined;
  const actual = formatBytes(size);
  const requested = formatBytes(requestedBytes ?? size);
  return requested === actual
    ? actual
    : t('board.volumes.resizing', { requested, actual });
}
