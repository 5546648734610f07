import { useApi } from '@backstage/core-plugin-api';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import {
  AppRef,
  DeletedSetView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { formatAppName } from '@stateful-apps/backstage-plugin-common/internal';
import { useReducer } from 'react';
import useAsync from 'react-use/esm/useAsync';
import { statefulAppsApiRef } from '../../api';
import { TargetCluster } from '../../components/ClusterHint';
import { Collapsible } from '../../components/Collapsible';
import { CopyBlock } from '../../components/Copy';
import { Section } from '../../components/Section';
import { SmallTable } from '../../components/SmallTable';
import { Time } from '../../components/Time';
import { usePoll } from '../../hooks/usePoll';
import { useText } from '../../hooks/useText';
import { formatBytes } from '../../model/format';
import { visibleText } from '../../model/text';
import { ClaimTable } from '../volumes/ClaimTable';
import { RetainedSets } from '../protection/RetainedSets';
import { LostApps } from './LostApp';

/** The pods of a deleted StatefulSet hold their PVCs for a while, so the first answer can be empty. */
const REFRESH_MS = 30_000;

const useStyles = makeStyles(
  theme => ({
    name: { marginTop: theme.spacing(1.5), overflowWrap: 'anywhere' },
    warning: { margin: theme.spacing(1, 0) },
  }),
  { name: 'StatefulAppsDeletedSets' },
);

/** The PVCs, VolumeSnapshots and retained sets of deleted StatefulSets, and the apps of lost clusters. Renders nothing if there are none. */
export function DeletedSets({ filter }: { filter: Partial<AppRef> }) {
  const { cluster, namespace, name } = filter;
  const t = useText();
  const api = useApi(statefulAppsApiRef);
  const [turn, reload] = useReducer((count: number) => count + 1, 0);
  usePoll(reload, REFRESH_MS);
  const { value } = useAsync(
    async () => api.listLeftoverClaims?.({ cluster, namespace, name }),
    [api, cluster, namespace, name, turn],
  );
  if (!value) return null;
  // An app's own page shows its lost cluster in full.
  const lost = !name && value.lost && <LostApps apps={value.lost} />;
  if (value.items.length + value.problems.length === 0) return <>{lost}</>;
  return (
    <>
      {lost}
      <Section
        heading="h2"
        title={t('volumes.deleted.title')}
        description={t('volumes.deleted.description')}
      >
        {value.items.map(item => (
          <DeletedSet key={stringifyAppRef(item.ref)} item={item} />
        ))}
        {value.problems.map(problem => (
          <Typography key={problem} variant="body2">
            {visibleText(problem)}
          </Typography>
        ))}
      </Section>
    </>
  );
}

function DeletedSet({ item }: { item: DeletedSetView }) {
  const classes = useStyles();
  const t = useText();
  const app = visibleText(formatAppName(item.ref));
  const copiesCommand = item.snapshots
    ? 'volumes.deleted.snapshotsCommand'
    : 'volumes.deleted.contentsCommand';
  return (
    <>
      <Typography component="h3" variant="subtitle2" className={classes.name}>
        {app}
      </Typography>
      {item.claims.length > 0 && (
        <ClaimTable label={app} claims={item.claims} />
      )}
      {item.snapshots && (
        <SmallTable
          label={t('volumes.deleted.snapshots', { app })}
          columns={[
            t('deletedApp.takenAt'),
            t('volumes.volume'),
            t('volumes.size'),
            t('deletedApp.snapshot'),
          ]}
          rows={item.snapshots.map(({ name, claim, takenAt, bytes }) => ({
            key: name,
            cells: [
              takenAt ? <Time instant={takenAt} /> : '–',
              visibleText(claim),
              bytes ? formatBytes(bytes) : '–',
              visibleText(name),
            ],
          }))}
        />
      )}
      <RetainedSets cluster={item.ref.cluster} sets={item.retained} />
      {(item.snapshots ?? item.retained) && (
        <Typography variant="body2" className={classes.warning}>
          {t('volumes.deleted.restore')}
        </Typography>
      )}
      {item.command && (
        <Collapsible
          show={t('volumes.deleted.show')}
          hide={t('volumes.deleted.hide')}
        >
          <Alert severity="warning" className={classes.warning}>
            {visibleText(item.warning)}
          </Alert>
          <TargetCluster.Provider value={item.ref.cluster}>
            <CopyBlock
              title={t(
                item.claims.length > 0
                  ? 'volumes.deleted.command'
                  : copiesCommand,
              )}
              text={item.command}
              copyLabel={t('diagnosis.copyCommand')}
            />
          </TargetCluster.Provider>
        </Collapsible>
      )}
    </>
  );
}
