import { Content, Link, Progress } from '@backstage/core-components';
import { useApi } from '@backstage/core-plugin-api';
import Box from '@material-ui/core/Box';
import Paper from '@material-ui/core/Paper';
import Typography from '@material-ui/core/Typography';
import { ActivityView } from '@stateful-apps/backstage-plugin-common';
import {
  appLink,
  cleanText,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useSyncExternalStore } from 'react';
import { useSearchParams } from 'react-router-dom';
import { statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { FleetViews } from '../../components/FleetViews';
import { InlineCode } from '../../components/InlineCode';
import { LiveAge } from '../../components/LiveAge';
import { LoadError } from '../../components/LoadError';
import { SmallTable } from '../../components/SmallTable';
import { UserLink } from '../../components/UserLink';
import { useToneStyles } from '../../components/useToneStyles';
import { Time } from '../../components/Time';
import { useText } from '../../hooks/useText';
import { LiveState } from '../../live/LiveState';
import { sharedStore } from '../../live/LiveStore';
import { visibleSentence, visibleText } from '../../model/text';
import { RUN_TONES } from '../operations/model/run';

/** Shortens instructions, which the run's own page has. A success ends with its losses and tasks, so it stays whole. */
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
    <Time instant={run.approvedAt} />,
    visibleText(t('board.subtitle', { ...run.ref })),
    <Link
      to={appLink(run.ref, undefined, new URLSearchParams({ repair: run.id }))}
    >
      {visibleText(run.title)}
    </Link>,
    <UserLink user={run.approvedBy} />,
    visibleText(run.reason),
    <>
      <b className={tones[RUN_TONES[run.state]]}>
        {t(`fleet.activity.state.${run.state}`)}.
      </b>{' '}
      <InlineCode
        text={visibleSentence(
          cleanText(
            run.why ?? '',
            run.state === 'done' ? Infinity : MAX_RESULT,
          ),
        )}
      />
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
