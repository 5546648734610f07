import {
  AppRef,
  RepairRequest,
  SnapshotView,
} from '@stateful-apps/backstage-plugin-common';
import { operationOf } from '@stateful-apps/backstage-plugin-common/internal';
import { createContext, lazy, Suspense, useContext, useState } from 'react';
import { MenuButton, MenuEntry } from '../../components/MenuButton';
import { useText } from '../../hooks/useText';
import { repairName } from './model/repairName';
import { useOpenRepair } from './useOpenRepair';

/** The operations that are offered for the current app. */
export const RepairOffers = createContext<{
  app?: AppRef;
  canDelete?: boolean;
  cannotRollBack?: boolean;
  requests: readonly RepairRequest[];
  /** They give a restore point its time. */
  snapshots?: readonly SnapshotView[];
}>({ requests: [] });

const DeleteDialog = lazy(() =>
  import('./DeleteDialog').then(it => ({ default: it.DeleteDialog })),
);

/**
 * The operations on one replica or, without an ordinal, on the app. Each opens
 * its plan.
 */
export function RepairMenu(props: { name: string; ordinal?: number }) {
  const { app, requests } = useContext(RepairOffers);
  const offered = requests.filter(
    request =>
      !operationOf(request).isOnVolumesTab &&
      ('ordinal' in request ? request.ordinal : undefined) === props.ordinal,
  );
  // The dialog outlasts the menu, which a deleted app no longer has.
  const [isDeleting, setDeleting] = useState(false);
  if (!app) return null;
  return (
    <>
      {offered.length > 0 && (
        <OfferedMenu
          {...props}
          app={app}
          requests={offered}
          onDelete={() => setDeleting(true)}
        />
      )}
      {isDeleting && (
        <Suspense fallback={null}>
          <DeleteDialog app={app} onClose={() => setDeleting(false)} />
        </Suspense>
      )}
    </>
  );
}

function OfferedMenu(props: {
  name: string;
  ordinal?: number;
  app: AppRef;
  requests: RepairRequest[];
  onDelete: () => void;
}) {
  const { name, ordinal, app, requests } = props;
  const t = useText();
  const { show } = useOpenRepair(app);
  const { canDelete, cannotRollBack } = useContext(RepairOffers);
  const entries: MenuEntry[] = requests.map(request => ({
    key: JSON.stringify(request),
    label: t('repair.opens', { what: repairName(request, app, t) }),
    disabled: operationOf(request).isRollback && cannotRollBack,
    onClick: () => show({ request }),
  }));
  if (canDelete && ordinal === undefined)
    entries.push({
      key: 'delete',
      label: t('repair.opens', { what: t('repair.deletion.name', { name }) }),
      onClick: props.onDelete,
    });
  return (
    <MenuButton
      label={t('repair.change', { name })}
      text={ordinal === undefined ? t('app.actions') : undefined}
      entries={entries}
    />
  );
}
