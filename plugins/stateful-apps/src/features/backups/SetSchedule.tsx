import {
  AdviceSource,
  ANNOTATION_BACKUP_SCHEDULE,
  AppRef,
} from '@stateful-apps/backstage-plugin-common';
import { annotateCommand } from '@stateful-apps/backstage-plugin-common/internal';
import { useContext } from 'react';
import { Collapsible } from '../../components/Collapsible';
import { CopyBlock } from '../../components/Copy';
import { useText } from '../../hooks/useText';
import { NextButtons } from '../repair/OfferButtons';
import { RepairOffers } from '../repair/RepairMenu';

const SCHEDULE = '1h';

/** Opens Change settings for a created app, and shows the command for any other. */
export function SetSchedule({
  app,
}: {
  app: AppRef & { source?: AdviceSource };
}) {
  const t = useText();
  const { requests } = useContext(RepairOffers);
  const label = t('backups.setSchedule.show');
  return (
    <div>
      {requests.some(it => it.repair === 'update') ? (
        <NextButtons
          requests={[
            { repair: 'update', settings: { backupSchedule: SCHEDULE } },
          ]}
          labelOf={() => label}
        />
      ) : (
        <Collapsible show={label} hide={t('backups.setSchedule.hide')}>
          <CopyBlock
            title={t('backups.setSchedule.title')}
            copyLabel={t('backups.setSchedule.copy')}
            text={annotateCommand(
              app,
              `${ANNOTATION_BACKUP_SCHEDULE}=${SCHEDULE}`,
            )}
          />
        </Collapsible>
      )}
    </div>
  );
}
