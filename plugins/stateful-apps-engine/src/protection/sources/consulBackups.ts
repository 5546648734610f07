import { AssessContext } from '../../status/context';
import { Copy, Source } from '../evidence/Source';
import { storeSurvives } from '../evidence/stores';
import { reportOwnSchedule } from './ownSchedule';

const LOCATION_KEY = 'statefulApps.backups.store.copyLocation';
const NOT_ENABLED =
  'Backups are not enabled for this app. Ask an administrator to set up statefulApps.backups.';

function copiesOf({ set, inputs }: AssessContext): Copy[] {
  const { isScheduled, error, status, location, isLocationStated } =
    inputs.backups ?? {};
  if (!isScheduled || error || status?.state !== 'ok') return [];
  return [
    {
      of: set.name,
      isWhole: true,
      source: 'Verified backups',
      takenAt: status.lastAt,
      survives: storeSurvives(location, isLocationStated && LOCATION_KEY),
      whyUnknown: `It is unknown where the backups are stored, so they may be lost with Consul's node. Ask an administrator to set ${LOCATION_KEY} to node, storage or remote.`,
    },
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
