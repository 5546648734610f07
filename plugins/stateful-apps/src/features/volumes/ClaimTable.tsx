import { ClaimView } from '@stateful-apps/backstage-plugin-common';
import { ReactNode } from 'react';
import { Age } from '../../components/Age';
import { SmallTable } from '../../components/SmallTable';
import { useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { claimSize } from '../../model/format';
import { visibleText } from '../../model/text';

/** PVCs that no pod mounts. */
export function ClaimTable(props: {
  label: string;
  claims: ClaimView[];
  /** Adds a line below each name. */
  describe?: (claim: ClaimView) => string;
  /** Adds a last column. */
  action?: (claim: ClaimView) => ReactNode;
}) {
  const { label, claims, describe, action } = props;
  const tones = useToneStyles();
  const t = useText();
  return (
    <SmallTable
      label={label}
      columns={[
        t('board.leftovers.claim'),
        t('board.leftovers.phase'),
        t('board.leftovers.size'),
        t('board.leftovers.storageClass'),
        t('board.leftovers.pinned'),
        t('volumes.reclaim'),
        t('volumes.age'),
        ...(action ? [t('app.actions')] : []),
      ]}
      rows={claims.map(claim => ({
        key: claim.name,
        cells: [
          <>
            {visibleText(claim.name)}
            {describe && <div>{describe(claim)}</div>}
            {claim.volume && (
              <div className={tones.quiet}>
                {t('volumes.boundTo', { name: visibleText(claim.volume) })}
              </div>
            )}
          </>,
          claim.phase,
          claimSize(claim, t) ?? '–',
          visibleText(claim.storageClass ?? t('board.volumes.noClass')),
          visibleText(claim.pinnedTo?.join(', ') || '–'),
          visibleText(claim.reclaimPolicy ?? t('volumes.unknown')),
          <Age instant={claim.createdAt ?? ''} />,
          ...(action ? [action(claim)] : []),
        ],
      }))}
    />
  );
}
