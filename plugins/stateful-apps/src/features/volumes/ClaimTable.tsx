import { ClaimView } from '@stateful-apps/backstage-plugin-common';
import { ReactNode } from 'react';
import { Age } from '../../components/Age';
import { SmallTable } from '../../components/SmallTable';
import { useText } from '../../hooks/useText';
import { claimRows } from './model';

/** PVCs that no pod mounts. */
export function ClaimTable(props: {
  label: string;
  claims: ClaimView[];
  /** Adds a last column. */
  action?: (claim: ClaimView) => ReactNode;
}) {
  const { label, claims, action } = props;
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
      rows={claimRows(claims, t).map(({ key, cells }, index) => ({
        key,
        cells: [
          ...cells,
          <Age instant={claims[index].createdAt ?? ''} />,
          ...(action ? [action(claims[index])] : []),
        ],
      }))}
    />
  );
}
