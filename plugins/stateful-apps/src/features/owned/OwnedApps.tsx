import { Link } from '@backstage/core-components';
import { useApi, useApiHolder } from '@backstage/core-plugin-api';
import { routeResolutionApiRef } from '@backstage/frontend-plugin-api';
import Box from '@material-ui/core/Box';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import Skeleton from '@material-ui/lab/Skeleton';
import {
  AppListView,
  statefulAppsAppReadPermission,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { useSyncExternalStore } from 'react';
import { statefulAppsApiRef } from '../../api';
import { FreshStyles } from '../../components/FreshStyles';
import { LiveAge } from '../../components/LiveAge';
import { ScopedStyles } from '../../components/ScopedStyles';
import { useIsOutdated } from '../../components/useIsOutdated';
import { useAccess } from '../../hooks/useAccess';
import { ServerClock } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';
import { sendTimeOf } from '../../live/LiveSource';
import { LiveState } from '../../live/LiveState';
import { sharedStore } from '../../live/LiveStore';
import { failureModel } from '../../model/failureModel';
import { NOT_PROTECTED } from '../../model/protectionAnswer';
import { troublesOf } from '../../model/troubles';
import { rootRouteRef } from '../../routes';
import { DeletedAppAlert } from '../deletedApps/DeletedApp';
import { AppLine } from '../entity/AppLine';
import { ClusterProblems } from '../fleet/ClusterProblems';

const MAX_LINES = 5;
const POLL_MS = 10_000;

/** The first apps of an owner, or of the user, worst first. */
function useOwnedApps(owner: string | undefined): LiveState<AppListView> {
  const api = useApi(statefulAppsApiRef);
  const store = sharedStore<AppListView, never>(api, `owned:${owner}`, () => ({
    source: {
      load: async signal => {
        // One more row shows whether apps that need attention are left out.
        const query = {
          limit: MAX_LINES + 1,
          owner,
          mine: !owner || undefined,
        };
        const data = await api.listApps(query, { signal });
        return { data, revision: data.revision, ...sendTimeOf(data) };
      },
      pollMs: POLL_MS,
    },
  }));
  return useSyncExternalStore(store.subscribe, store.getState);
}

function OwnedAppList({ owner }: { owner?: string }) {
  const t = useText();
  const state = useOwnedApps(owner);
  const isOutdated = useIsOutdated(state);
  const access = useAccess();
  const fleetPath = useApiHolder()
    .get(routeResolutionApiRef)
    ?.resolve(rootRouteRef)?.();
  if (state.status === 'failed') {
    const { title, next } = failureModel(state.error, t);
    return (
      <Typography variant="body2" role="alert">
        {title}. {next}
      </Typography>
    );
  }
  if (state.status === 'connecting' || !state.data || access.isLoading)
    return (
      <div role="status" aria-label={t('board.loading')}>
        <Skeleton height={48} />
      </div>
    );

  const {
    items,
    total,
    clusters,
    problems,
    loading,
    protection,
    deleted = [],
  } = state.data;
  const troubled = items.filter(
    it =>
      it.state !== 'healthy' ||
      it.isFilling ||
      it.protection?.state === 'failing',
  );
  const failing = {
    word: t('fleet.counts.failing'),
    count: protection?.failing,
  };
  const totals = [...troublesOf(state.data, t), failing]
    .filter(it => it.count)
    .map(it => `${it.word} ${it.count}`)
    .join(', ');
  const lacking = NOT_PROTECTED.reduce(
    (sum, it) => sum + (protection?.[it] ?? 0),
    0,
  );
  const mayLackAccess = access.isDenied(statefulAppsAppReadPermission);
  const isIncomplete =
    loading || problems?.length || clusters.some(it => it.state !== 'live');
  const filter = new URLSearchParams(owner ? { owner } : { mine: 'true' });
  return (
    <ServerClock.Provider value={state.ahead ?? 0}>
      {Boolean(isIncomplete) && (
        <Alert severity="warning" style={{ marginBottom: 8 }}>
          {t('owned.incomplete')}
        </Alert>
      )}
      <ClusterProblems clusters={clusters} problems={problems} />
      {deleted.map(app => (
        <Box key={stringifyAppRef(app.ref)} mb={1}>
          <DeletedAppAlert app={app} hasLink />
        </Box>
      ))}
      {troubled.slice(0, MAX_LINES).map(summary => (
        <AppLine key={summary.id} summary={summary} isOutdated={isOutdated} />
      ))}
      <Typography
        variant="body2"
        component="div"
        style={{ marginTop: troubled.length && 16 }}
      >
        {troubled.length + deleted.length === 0 &&
          (total > 0 ? t('owned.fine', { count: total }) : t('owned.none'))}
        {troubled.length > MAX_LINES && t('owned.more', { totals })}{' '}
        {fleetPath && lacking > 0 && (
          <>
            <Link
              to={`${fleetPath}?${filter}&protection=${NOT_PROTECTED}`}
              underline="always"
            >
              {t('owned.lacking', { count: lacking })}
            </Link>
            {' · '}
          </>
        )}
        {mayLackAccess && t('owned.onlyReadable')}{' '}
        {fleetPath && total > 0 && (
          <Link to={`${fleetPath}?${filter}`} underline="always">
            {t('owned.all', { count: total })}
          </Link>
        )}{' '}
        {isOutdated && <LiveAge state={state} />}
      </Typography>
    </ServerClock.Provider>
  );
}

/** The apps that need attention, of an owner or, without one, of the user. */
export function OwnedApps({ owner }: { owner?: string }) {
  return (
    <ScopedStyles>
      <FreshStyles>
        <OwnedAppList owner={owner} />
      </FreshStyles>
    </ScopedStyles>
  );
}
