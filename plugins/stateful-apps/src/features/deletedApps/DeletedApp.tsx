import { Link } from '@backstage/core-components';
import { useApi } from '@backstage/core-plugin-api';
import Box from '@material-ui/core/Box';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import {
  ANNOTATION_BACKUP_SCHEDULE,
  AppRef,
  DeletedAppView,
  LostAppView,
} from '@stateful-apps/backstage-plugin-common';
import {
  appPagePath,
  describeUnknown,
  formatAppName,
  hasLeftNoData,
  listRemains,
} from '@stateful-apps/backstage-plugin-common/internal';
import { lazy, Suspense, useReducer } from 'react';
import useAsync from 'react-use/esm/useAsync';
import { statefulAppsApiRef } from '../../api';
import { Section } from '../../components/Section';
import { Sentence } from '../../components/Time';
import { usePoll } from '../../hooks/usePoll';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { ToolRestores } from '../protection/ToolRestores';
import { DeletedSets } from './DeletedSets';
import { NewestBackups } from './NewestBackups';

const PastTimeline = lazy(() =>
  import('../history/timeline/Timeline').then(it => ({
    default: it.PastTimeline,
  })),
);

const REFRESH_MS = 10_000;

/** What the backend knows of an app's deletion, or of the loss of its cluster. It asks only if `isMissing`. */
export function useMissingApp(
  { cluster, namespace, name }: AppRef,
  isMissing: boolean,
): { deleted?: DeletedAppView; lost?: LostAppView } {
  const api = useApi(statefulAppsApiRef);
  const [turn, reload] = useReducer((count: number) => count + 1, 0);
  usePoll(reload, isMissing ? REFRESH_MS : undefined);
  const { value } = useAsync(
    async () =>
      isMissing
        ? api.listLeftoverClaims?.({ cluster, namespace, name })
        : undefined,
    [api, cluster, namespace, name, isMissing, turn],
  );
  return isMissing ? { deleted: value?.deleted, lost: value?.lost?.[0] } : {};
}

/** That an app was deleted, when, and how much of its data remains. */
export function DeletedAppAlert(props: {
  app: DeletedAppView;
  /** Adds a link to the app's page, which lists what remains. */
  hasLink?: boolean;
}) {
  const { ref, deletedAt, claims, volumes, pods, backups, unknown } = props.app;
  const t = useText();
  const { snapshotContents: contents = [], restores = [] } = props.app;
  const saved = backups.length + restores.length;
  const remote = props.app.remoteSnapshots?.length ?? 0;
  const snapshots = props.app.snapshots.length;
  return (
    <Alert severity="warning">
      <AlertTitle>
        {t('deletedApp.title', { app: visibleText(formatAppName(ref)) })}
      </AlertTitle>
      <Sentence text={t('deletedApp.since', { time: deletedAt })} />{' '}
      {[
        claims.length > 0 && t('deletedApp.claims', { count: claims.length }),
        volumes.length > 0 &&
          t('deletedApp.volumes', { count: volumes.length }),
        snapshots > 0 && t('deletedApp.snapshots', { count: snapshots }),
        contents.length > 0 &&
          t('deletedApp.contents', { count: contents.length }),
        remote > 0 && t('deletedApp.remote', { count: remote }),
        pods.length > 0 && t('deletedApp.pods', { count: pods.length }),
        saved > 0 && t('deletedApp.backups', { count: saved }),
        hasLeftNoData(props.app) && t('deletedApp.nothing'),
        describeUnknown(unknown),
      ]
        .filter(Boolean)
        .join(' ')}{' '}
      {props.hasLink && (
        <Link underline="always" to={appPagePath(ref)}>
          {t('deletedApp.open')}
        </Link>
      )}
    </Alert>
  );
}

/** The steps that bring a deleted app back with its data. */
function WayBack({ app }: { app: DeletedAppView }) {
  const t = useText();
  const { ref, owners = [], schedule, claims, snapshots, backups } = app;
  const sets = [snapshots, app.snapshotContents, app.remoteSnapshots];
  const restores = [
    claims.length > 0 && t('deletedApp.back.claims'),
    sets.some(it => it?.length) && t('deletedApp.back.snapshots'),
    backups.length > 0 && t('deletedApp.back.backups'),
  ].filter(Boolean);
  if (restores.length === 0) return null;
  const place = { name: ref.name, namespace: ref.namespace };
  const title = t('deletedApp.back.title');
  return (
    <Section heading="h2" title={title}>
      <Typography component="ol" variant="body2" aria-label={title}>
        <li>
          {visibleText(
            owners.length > 0
              ? t('deletedApp.back.createFor', {
                  ...place,
                  owners: owners.join(', '),
                })
              : t('deletedApp.back.create', place),
          )}
        </li>
        <li>{restores.join(' ')}</li>
        {schedule && (
          <li>
            {t('deletedApp.back.schedule')}{' '}
            <code>
              {ANNOTATION_BACKUP_SCHEDULE}: "{visibleText(schedule)}"
            </code>
          </li>
        )}
      </Typography>
    </Section>
  );
}

/** A deleted app, with everything that remains of it. */
export function DeletedApp({ app }: { app: DeletedAppView }) {
  const t = useText();
  const remains = listRemains(app.ref.namespace, app);
  return (
    <Box mb={2}>
      <DeletedAppAlert app={app} />
      <WayBack app={app} />
      {remains.length > 0 && (
        <Section heading="h2" title={t('deletedApp.remains')}>
          <Typography
            component="ul"
            variant="body2"
            aria-label={t('deletedApp.remains')}
          >
            {remains.map(line => (
              <li key={line}>{visibleText(line)}</li>
            ))}
          </Typography>
        </Section>
      )}
      <ToolRestores cluster={app.ref.cluster} restores={app.restores} />
      <DeletedSets filter={app.ref} />
      <NewestBackups backups={app.backups} next={t('deletedApp.restore')} />
      <Suspense fallback={null}>
        <PastTimeline app={app.ref} />
      </Suspense>
    </Box>
  );
}
