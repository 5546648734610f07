import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../translations/Translate';

/** What somebody still has to give before a plan is carried out, in one sentence; empty once all is there. */
export function missingConsent(
  plan: Pick<RepairPlanView, 'id' | 'loss'>,
  setName: string,
  given: {
    acceptsLossOf?: string;
    acceptsStaleOf?: string;
    acceptsForeignOf?: string;
    name: string;
    reason: string;
  },
  t: Translate,
): string {
  const what = [
    plan.loss &&
      given.acceptsLossOf !== plan.id &&
      t('repair.consent.missingLoss'),
    plan.loss?.isSurvivorStale &&
      given.acceptsStaleOf !== plan.id &&
      t('repair.consent.missingStale'),
    plan.loss?.isForeignBackup &&
      given.acceptsForeignOf !== plan.id &&
      t('backups.restore.missingForeign'),
    given.name !== setName && t('repair.consent.missingName'),
    !given.reason.trim() && t('repair.consent.missingReason'),
  ].filter(Boolean);
  return what.length > 0
    ? t('repair.consent.missing', { what: what.join(', ') })
    : '';
}
