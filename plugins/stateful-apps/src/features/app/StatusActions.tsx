import { Link } from '@backstage/core-components';
import {
  AppView,
  RepairRequest,
  RepairsView,
} from '@stateful-apps/backstage-plugin-common';
import {
  isQuorumRepair,
  isRestore,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useNavigate } from 'react-router-dom';
import { Button } from '../../components/Button';
import { useSupportsBackups } from '../../hooks/useBackups';
import { useText } from '../../hooks/useText';
import { NextButtons } from '../operations/OfferButtons';
import { RepairButton } from '../operations/RepairButton';
import { RecoveryOffer } from '../operations/restore/RestoreOffers';
import { useOpenRepair } from '../operations/useOpenRepair';
import { runningRepair } from '../operations/useRepairs';
import { AcceptLoss } from './AcceptLoss';
import { SubTabs } from './subTabs';

/** The buttons that answer an app's status. There are none while an operation runs. */
export function StatusActions(props: {
  view: AppView;
  repairs?: RepairsView;
  tabs: SubTabs;
}) {
  const { view, repairs, tabs } = props;
  const hasBackups = useSupportsBackups(view);
  const { operation, verdict } = view;
  const t = useText();
  const navigate = useNavigate();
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
      {view.protection?.restores?.[0] && tabs.current !== 'protection' && (
        <Button
          color="primary"
          variant={requests.length > 0 ? 'outlined' : 'contained'}
          onClick={() => navigate(tabs.linkTo('protection'))}
        >
          {t('protection.steps')}
        </Button>
      )}
      {operation && (
        <Link to={linkTo({ id: operation.id })}>{t('diagnosis.openRun')}</Link>
      )}
      <AcceptLoss key={view.loss?.at} view={view} />
    </>
  );
}
