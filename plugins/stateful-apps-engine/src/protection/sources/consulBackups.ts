import { AssessContext } from '../../status/context';
import { survivesAt } from '../../status/volumes/snapshotStorage';
import { Copy, Source } from '../evidence/Source';
import { reportOwnSchedule } from './ownSchedule';

const NOT_ENABLED =
  'Backups are not enabled for this app. Ask an administrator to set up statefulApps.backups.';

function copiesOf({ set, inputs }: AssessContext): Copy[] {
  const { isScheduled, error, status, location } = inputs.backups ?? {};
  if (!isScheduled || error || status?.state !== 'ok') return [];
  const survives = survivesAt(location ?? 'storage', { namespace: 'yes' });
  if (!location) survives.cluster.basis = 'assumed';
  const source = 'Verified backups';
  return [
    { of: set.name, isWhole: true, source, takenAt: status.lastAt, survives },
  ];
}

/** This plugin's verified backups of Consul. */
export const consulBackups: Source = {
  reports(context) {
    if (context.set.app.kind !== 'consul') return [];
    const { backups } = context.inputs;
    const active = backups?.isScheduled ? 'active' : 'off';
    return [
      {
        ...reportOwnSchedule(context, {
          ...backups,
          saves: 'backup',
          state: backups?.error ? 'invalid' : active,
          obstacle: backups ? undefined : NOT_ENABLED,
        }),
        copies: copiesOf(context),
        isWhole: true,
        takenAt: [backups?.status?.lastAt],
      },
    ];
  },
};
