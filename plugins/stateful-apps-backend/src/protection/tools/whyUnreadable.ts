import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import { grantFix } from '@stateful-apps/backstage-plugin-common/internal';
import { ReflectorState } from '../../watch/types';

/** Why the objects of a backup tool are not current, with the fix. */
export function whyUnreadable(
  resource: ResourceName,
  { state = 'loading', missingVerb = 'list' }: Partial<ReflectorState> = {},
  place: { cluster: string; namespace?: string },
): string | undefined {
  if (state === 'live' || state === 'partial') return undefined;
  const isCronJob = resource === 'cronjobs';
  const name = isCronJob ? resource : `${resource}.velero.io`;
  if (state === 'loading') return `The ${name} have not been read yet.`;
  if (state !== 'forbidden') return `The ${name} cannot be read at the moment.`;
  const fix = grantFix(isCronJob ? 'read-cronjobs' : 'read-velero', place);
  return `Permission denied: cannot ${missingVerb} ${name}. ${fix}.`;
}
