import { Content, Link, Progress } from '@backstage/core-components';
import { useApi } from '@backstage/core-plugin-api';
import Box from '@material-ui/core/Box';
import Paper from '@material-ui/core/Paper';
import Typography from '@material-ui/core/Typography';
import {
  ActivityView,
  RepairState,
} from '@stateful-apps/backstage-plugin-common';
import {
  appLink,
  cleanText,
  SERVICE_PREFIX,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useSyncExternalStore } from 'react';
import { useSearchParams } from 'react-router-dom';
import { statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { LiveAge } from '../../components/LiveAge';
import { LoadError } from '../../components/LoadError';
import { Owners } from '../../components/Owners';
import { SmallTable } from '../../components/SmallTable';
import { useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { LiveState } from '../../live/LiveState';
import { sharedStore } from '../../live/LiveStore';
import { Tone } from '../../model/appearance';
import { formatTime } from '../../model/format';
import { visibleSentence, visibleText } from '../../model/text';
import { FleetViews } from './FleetViews';

const TONES: Record<RepairState, Tone> = {
  running: 'busy',
  done: 'good',
  stopped: 'quiet',
  'needs-person': 'bad',
};

/** The run's own page has the whole report. */
const MAX_RESULT = 160;

function useActivity(
  cluster?: string,
  cursor?: string,
): LiveState<ActivityView> {
  const api = useApi(statefulAppsApiRef);
  const store = sharedStore<ActivityView, never>(
    api,
    `activity:${cluster}:${cursor}`,
    () => ({
      source: {
        load: async signal => ({
          data: (await api.listActivity?.({ cluster, cursor }, { signal })) ?? {
            items: [],
          },
          revision: 0,
          lagMs: 0,
        }),
      },
    }),
  );
  return useSyncExternalStore(store.subscribe, store.getState);
}

/** The running and past operations of all apps that the user may see. */
export function ActivityPage() {
  const t = useText();
  const tones = useToneStyles();
  const [parameters] = useSearchParams();
  const [cluster, cursor] = ['cluster', 'cursor'].map(
    it => parameters.get(it) || undefined,
  );
  const state = useActivity(cluster, cursor);
  const page = 'data' in state ? state.data : undefined;
  const linkTo = (from?: string) =>
    `?${new URLSearchParams({
      ...(cluster && { cluster }),
      ...(from && { cursor: from }),
    })}`;
  const cellsOf = (run: ActivityView['items'][number]) => [
    <time dateTime={run.approvedAt}>{formatTime(run.approvedAt)}</time>,
    visibleText(t('board.subtitle', { ...run.ref })),
    <Link
      to={appLink(run.ref, undefined, new URLSearchParams({ repair: run.id }))}
    >
      {visibleText(run.title)}
    </Link>,
    run.approvedBy.startsWith(SERVICE_PREFIX) ? (
      visibleText(run.approvedBy)
    ) : (
      <Owners owners={[run.approvedBy]} />
    ),
    visibleText(run.reason),
    <>
      <b className={tones[TONES[run.state]]}>
        {t(`fleet.activity.state.${run.state}`)}
      </b>{' '}
      {visibleSentence(cleanText(run.why ?? '', MAX_RESULT))}
    </>,
  ];
  return (
    <Content>
      <FleetViews current="activity" cluster={cluster} />
      <Typography variant="body2" paragraph>
        {cluster && (
          <>
            {t('fleet.activity.only', { cluster: visibleText(cluster) })}{' '}
            <Link to="?" underline="always">
              {t('fleet.activity.all')}
            </Link>{' '}
          </>
        )}
        {state.status !== 'live' && <LiveAge state={state} />}
      </Typography>
      {state.status === 'connecting' && (
        <Progress aria-label={t('fleet.activity.loading')} />
      )}
      {state.status === 'failed' && <LoadError error={state.error} />}
      {page?.items.length === 0 && (
        <Typography>{t('fleet.activity.empty')}</Typography>
      )}
      {!!page?.items.length && (
        <Paper variant="outlined">
          <SmallTable
            label={t('fleet.activity.title')}
            columns={[
              t('repair.past.when'),
              t('fleet.columns.app'),
              t('repair.past.what'),
              t('repair.past.by'),
              t('fleet.activity.reason'),
              t('repair.past.end'),
            ]}
            rows={page.items.map(run => ({ key: run.id, cells: cellsOf(run) }))}
          />
        </Paper>
      )}
      <Box display="flex" gridGap={24} mt={2}>
        {cursor && <Link to={linkTo()}>{t('fleet.activity.newest')}</Link>}
        {page?.nextCursor && (
          <Link to={linkTo(page.nextCursor)}>{t('repair.past.older')}</Link>
        )}
      </Box>
    </Content>
  );
}
