import { AppRef, RepairRequest } from '@stateful-apps/backstage-plugin-common';
import { visibleText } from '../../../model/text';
import { Translate } from '../../../translations/Translate';

/** Enough of a Consul node ID to tell servers apart. */
const SHORT_ID = 8;

function targetOf({ ordinal }: { ordinal?: number }, app: string): string {
  return ordinal === undefined ? app : `${app}-${ordinal}`;
}

/** The name of an operation, as a button label. */
export function repairName(
  request: RepairRequest,
  { name }: AppRef,
  t: Translate,
): string {
  switch (request.repair) {
    case 'force-leave':
      return t('repair.name.force-leave', {
        member: visibleText(request.member),
      });
    case 'remove-peer':
      return t('repair.name.remove-peer', {
        voter: visibleText(request.nodeId.slice(0, SHORT_ID)),
      });
    case 'restart-pod':
    case 'refresh-volume':
    case 'release-pod':
    case 'recreate-claim':
      return t(`repair.name.${request.repair}`, {
        pod: `${name}-${request.ordinal}`,
      });
    case 'expand-volumes':
      return request.template
        ? t('repair.name.expandTemplate', {
            template: visibleText(request.template),
          })
        : t('repair.name.expand-volumes');
    case 'rescue-claim':
    case 'delete-claim':
      return t(`repair.name.${request.repair}`, {
        claim: visibleText(request.claim),
      });
    case 'snapshot-volumes':
      return t('repair.name.snapshot-volumes', {
        target: targetOf(request, name),
      });
    case 'restore-volumes':
    case 'copy-snapshot':
      return t(
        `repair.name.${/^replaced-v\w+$/.test(request.snapshot) ? 'undoVolumes' : request.repair}`,
        {
          target: targetOf(request, name),
          snapshot: visibleText(request.snapshot),
        },
      );
    case 'delete-snapshot':
      return t('repair.name.delete-snapshot', {
        snapshot: visibleText(request.snapshot),
      });
    case 'restore':
      if (request.keys) {
        return t('backups.restore.keys', { count: request.keys.length });
      }
      if (!request.prefix) return t('backups.restore.all');
      return t(
        request.prefix.endsWith('/')
          ? 'backups.restore.prefix'
          : 'backups.restore.startingWith',
        { prefix: visibleText(request.prefix) },
      );
    default:
      return t(`repair.name.${request.repair}`);
  }
}
