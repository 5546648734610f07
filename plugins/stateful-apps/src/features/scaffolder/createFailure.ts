import { statefulAppsAppCreatePermission } from '@stateful-apps/backstage-plugin-common';
import { failureModel } from '../../model/failureModel';
import { Translate } from '../../translations/Translate';

/** Explains an API error to a user who is creating an app. */
export function createFailure(
  error: Error,
  t: Translate,
): { isRefusal: boolean; next: string; details: string } {
  const { kind, next, details } = failureModel(error, t);
  if (kind === 'not-allowed') {
    const permission = statefulAppsAppCreatePermission.name;
    return {
      isRefusal: true,
      next: t('create.notAllowed', { permission }),
      details,
    };
  }
  if (kind === 'not-found') {
    return { isRefusal: false, next: t('create.notInstalled'), details };
  }
  return { isRefusal: false, next, details };
}
