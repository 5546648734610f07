import { Progress } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { lazy, Suspense, useCallback, useMemo } from 'react';
import { useSearchParams } from 'react-router-dom';
import useMeasure from 'react-use/esm/useMeasure';
import { toneColor } from '../../components/useToneStyles';
import { useKubernetesLacks } from '../../hooks/useKubernetesLacks';
import { useText } from '../../hooks/useText';
import { ColumnBoard } from './ColumnBoard';
import { Inspected, Inspection } from './InspectButtons';
import { BoardModel, IdentityModel } from './model/board';
import { overviewModel } from './overviewModel';

/** With more replicas than this, the columns would be too narrow to read. */
const MAX_COLUMNS = 6;
/** In pixels, as in `ColumnBoard`. */
const [LABEL_WIDTH, COLUMN_WIDTH] = [84, 220];

const INSPECTIONS: readonly Inspected[] = ['details', 'yaml', 'events'];
/** YAML and events come from the Kubernetes plugin. */
const OWN_INSPECTIONS: readonly Inspected[] = ['details'];

const RowBoard = lazy(() =>
  import('./RowBoard').then(module => ({ default: module.RowBoard })),
);
const Inspector = lazy(() =>
  import('./inspect/Inspector').then(module => ({
    default: module.Inspector,
  })),
);

const useStyles = makeStyles(
  theme => ({
    note: {
      margin: 0,
      padding: theme.spacing(0.75, 2),
      borderTop: `1px solid ${theme.palette.divider}`,
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
    },
  }),
  { name: 'StatefulAppsBoard' },
);

/**
 * The board of one app, with replicas as columns or as rows depending on how
 * many fit.
 */
export function Board(props: {
  app: AppRef;
  caption: string;
  board: BoardModel;
  asOf: string;
  /** Whether to offer the logs of each pod. */
  hasLogs: boolean;
  onLogs: (pod: string) => void;
}) {
  const { app, board, hasLogs, onLogs } = props;
  const classes = useStyles();
  const t = useText();
  const overview = useMemo(() => overviewModel(board, t), [board, t]);
  const [parameters, setParameters] = useSearchParams();
  const [box, { width }] = useMeasure<HTMLDivElement>();
  const lacksCluster = useKubernetesLacks()(app.cluster);
  const tabs = lacksCluster ? OWN_INSPECTIONS : INSPECTIONS;
  const inspections = useMemo(
    (): readonly Inspection[] => (hasLogs ? [...tabs, 'logs'] : tabs),
    [hasLogs, tabs],
  );
  const inspected =
    tabs.find(it => it === parameters.get('replicaTab')) ?? 'details';
  const inspect = useCallback(
    (name?: string, inspection = 'details') => {
      const next = new URLSearchParams(parameters);
      for (const [key, value] of Object.entries({
        replica: name ?? '',
        // Not `inspect`, which opens the entity page's own dialog.
        replicaTab: inspection,
      })) {
        if (name) next.set(key, value);
        else next.delete(key);
      }
      // Back closes the drawer, whichever of its tabs were open.
      setParameters(next, { replace: parameters.has('replica') });
    },
    [parameters, setParameters],
  );
  const onInspect = useCallback(
    ({ name }: IdentityModel, inspection: Inspection) => {
      if (inspection === 'logs') onLogs(name);
      else inspect(name, inspection);
    },
    [onLogs, inspect],
  );
  const columns = Math.min(
    MAX_COLUMNS,
    width ? (width - LABEL_WIDTH) / COLUMN_WIDTH : Infinity,
  );
  const Oriented = board.identities.length > columns ? RowBoard : ColumnBoard;
  const identity = board.identities.find(
    ({ name }) => name === parameters.get('replica'),
  );
  return (
    <div ref={box}>
      <Suspense fallback={<Progress aria-label={t('board.inspect.loading')} />}>
        <Oriented
          caption={props.caption}
          board={overview}
          asOf={props.asOf}
          inspections={inspections}
          onInspect={onInspect}
        />
      </Suspense>
      {board.identities.every(it => !it.data) && (
        <p className={classes.note}>{t('overview.notQueried')}</p>
      )}
      {identity && (
        <Suspense fallback={null}>
          <Inspector
            app={app}
            identity={identity}
            aspects={board.aspects}
            asOf={props.asOf}
            tabs={tabs}
            inspection={inspected}
            onChange={inspection => inspect(identity.name, inspection)}
            onClose={() => inspect()}
          />
        </Suspense>
      )}
    </div>
  );
}
