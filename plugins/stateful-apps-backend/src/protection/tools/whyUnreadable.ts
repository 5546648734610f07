import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  grantFix,
  RESOURCES,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ReflectorState } from '../../watch/types';

/** Why the objects of a backup tool are not current, with the fix. */
export function whyUnreadable(
  grant: Parameters<typeof grantFix>[0],
  resource: ResourceName,
  { state = 'loading', missingVerb = 'list' }: Partial<ReflectorState> = {},
  place: { cluster: string; namespace?: string },
): string | undefined {
  if (state === 'live' || state === 'partial') return undefined;
  const { group } = RESOURCES[resource];
  const name = group.includes('.') ? `${resource}.${group}` : resource;
  if (state === 'loading') return `The ${name} have not been read yet.`;
  if (state !== 'forbidden') return `The ${name} cannot be read at the moment.`;
  const fix = grantFix(grant, place);
  return `Permission denied: cannot ${missingVerb} ${name}. ${fix}.`;
}
