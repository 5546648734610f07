import { Link } from '@backstage/core-components';
import Box from '@material-ui/core/Box';
import {
  AppView,
  RepairRequest,
  RepairsView,
} from '@stateful-apps/backstage-plugin-common';
import {
  isQuorumRepair,
  isRestore,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useText } from '../../hooks/useText';
import { NextButtons } from '../operations/OfferButtons';
import { RepairButton } from '../operations/RepairButton';
import { RecoveryOffer } from '../operations/restore/RestoreOffers';
import { useOpenRepair } from '../operations/useOpenRepair';
import { runningRepair } from '../operations/useRepairs';
import { AcceptLoss } from './AcceptLoss';

/** The buttons that answer an app's status. There are none while an operation runs. */
export function StatusActions(props: {
  view: AppView;
  repairs?: RepairsView;
  hasBackups: boolean;
}) {
  const { view, repairs, hasBackups } = props;
  const { operation, verdict } = view;
  const t = useText();
  const { linkTo } = useOpenRepair(view.ref);
  if (operation?.state === 'running' || runningRepair(repairs)) return null;
  const repairButton = <RepairButton view={view} repairs={repairs} />;
  const requests = verdict.next?.requests ?? [];
  const labelOf = (request: RepairRequest) => {
    if (request.repair !== operation?.repair) return undefined;
    if (!isRestore(request)) return t('diagnosis.finish');
    return request === requests[0]
      ? t('diagnosis.retry')
      : t('backups.restore.undo');
  };
  return (
    <>
      {hasBackups ? (
        <RecoveryOffer view={view}>{repairButton}</RecoveryOffer>
      ) : (
        repairButton
      )}
      <NextButtons
        requests={requests.filter(it => !isQuorumRepair(it))}
        labelOf={labelOf}
      />
      {operation && (
        <Box component="span" mr={2}>
          <Link to={linkTo({ id: operation.id })}>
            {t('diagnosis.openRun')}
          </Link>
        </Box>
      )}
      <AcceptLoss key={view.loss?.at} view={view} />
    </>
  );
}
