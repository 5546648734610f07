import { Content } from '@backstage/core-components';
import Box from '@material-ui/core/Box';
import Paper from '@material-ui/core/Paper';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import Skeleton from '@material-ui/lab/Skeleton';
import { useState } from 'react';
import { Helmet } from 'react-helmet';
import { Button } from '../../components/Button';
import { FleetViews } from '../../components/FleetViews';
import { ListProblems } from '../../components/ListProblems';
import { LiveAge } from '../../components/LiveAge';
import { LoadError } from '../../components/LoadError';
import { OUTDATED, useIsOutdated } from '../../components/useIsOutdated';
import { useAccess } from '../../hooks/useAccess';
import { ServerClock } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { DeletedSets } from '../deletedApps/DeletedSets';
import { SetupLink } from '../setup/SetupLink';
import { ClusterProblems } from './ClusterProblems';
import { CreateButton } from './CreateButton';
import { ExportMenu } from './ExportMenu';
import { FleetData } from './fleetData';
import { FleetFilterBar } from './FleetFilterBar';
import { FleetStrip } from './FleetStrip';
import { FleetTable } from './FleetTable';
import { useFleet } from './useFleet';
import { UnknownFilter, useFleetFilters } from './useFleetFilters';

const ROWS = [0, 1, 2, 3, 4, 5];

const useFleetSkeletonStyles = makeStyles(
  theme => ({ root: { padding: theme.spacing(2) } }),
  { name: 'StatefulAppsFleetSkeleton' },
);

/** A placeholder in the shape of the table. */
function FleetSkeleton(props: { label: string }) {
  const classes = useFleetSkeletonStyles();
  return (
    <Paper
      variant="outlined"
      className={classes.root}
      role="status"
      aria-label={props.label}
    >
      {ROWS.map(row => (
        <Skeleton key={row} height={44} />
      ))}
    </Paper>
  );
}

const useUnknownFiltersStyles = makeStyles(
  theme => ({ root: { marginBottom: theme.spacing(1) } }),
  { name: 'StatefulAppsUnknownFilters' },
);

/** Lists unknown filter values in the URL, with a button that removes them. */
function UnknownFilters(props: {
  filters: UnknownFilter[];
  onClear: () => void;
}) {
  const classes = useUnknownFiltersStyles();
  const t = useText();
  const named = props.filters.map(({ name, value }) => `${name}=${value}`);
  return (
    <Alert
      severity="info"
      variant="outlined"
      className={classes.root}
      action={
        <Button size="small" color="inherit" onClick={props.onClear}>
          {t('fleet.clearUnknown')}
        </Button>
      }
    >
      {t('fleet.unknownFilters', { filters: visibleText(named.join(', ')) })}
    </Alert>
  );
}

/** Whether the list is empty or incomplete, which a mistake in the setup can cause. */
function suggestsSetupProblem(data: FleetData, isFiltered: boolean): boolean {
  const isLoading = data.clusters.some(({ state }) => state === 'loading');
  return (
    (data.items.length === 0 && !isFiltered && !isLoading) ||
    Boolean(data.problems?.length) ||
    data.clusters.some(
      ({ state, configProblems }) =>
        (state !== 'live' && state !== 'loading') || configProblems?.length,
    )
  );
}

/** All stateful apps that the user may see, worst first. */
export function Fleet() {
  const t = useText();
  const { alertsProblem } = useAccess();
  const [filters, setFilters, unknown] = useFleetFilters();
  const { state, sortAgain, showMore } = useFleet(filters);
  const { sort, order, ...restrictions } = filters;
  const known = 'data' in state ? state : undefined;
  const data = known?.data;
  // A new filter starts without data. Keep the old counts, so that the focused
  // button stays mounted.
  const [totals, setTotals] = useState(data);
  if (data && data.counts !== totals?.counts) setTotals(data);
  // A new order also begins without data. The old rows stay meanwhile, so that the header keeps the focus.
  const restriction = JSON.stringify(restrictions);
  const [last, setLast] = useState({ restriction, data });
  if (data && (data !== last.data || restriction !== last.restriction))
    setLast({ restriction, data });
  const isSorting =
    state.status === 'connecting' && last.restriction === restriction;
  const shown = isSorting ? last.data : data;
  const isFiltered = Object.values(restrictions).some(Boolean);
  const isOutdated = useIsOutdated(state);
  const clusters = (shown?.clusters ?? []).filter(
    ({ name }) => name === (filters.cluster ?? name),
  );
  const isSetupInDoubt =
    state.status === 'failed' ||
    (shown !== undefined &&
      suggestsSetupProblem({ ...shown, clusters }, isFiltered));
  return (
    <Content>
      <Helmet title={t('title')} />
      <Box display="flex" flexWrap="wrap" alignItems="center" gridGap={12}>
        <FleetViews current="apps" cluster={filters.cluster} />
        <FleetFilterBar
          filters={filters}
          clusters={data?.clusters ?? []}
          items={data?.items ?? []}
          onChange={setFilters}
        />
        <Box
          display="flex"
          flexWrap="wrap"
          alignItems="center"
          gridGap={12}
          ml="auto"
        >
          <LiveAge state={state} />
          <ExportMenu
            filters={filters}
            isIncomplete={
              Boolean(shown?.problems?.length) ||
              clusters.some(it => it.state !== 'live')
            }
          />
          <CreateButton />
        </Box>
      </Box>
      <Box my={1.5} style={isOutdated ? OUTDATED : undefined}>
        <FleetStrip totals={totals} filters={filters} onChange={setFilters} />
      </Box>
      {unknown.length > 0 && (
        <UnknownFilters
          filters={unknown}
          onClear={() =>
            setFilters(
              Object.fromEntries(unknown.map(({ name }) => [name, undefined])),
            )
          }
        />
      )}
      <ListProblems problems={alertsProblem ? [alertsProblem] : []} />
      {isSetupInDoubt && <SetupLink isProminent />}
      {state.status === 'connecting' && !shown && (
        <FleetSkeleton label={t('fleet.loading')} />
      )}
      {state.status === 'failed' && <LoadError error={state.error} />}
      {shown && (
        <ServerClock.Provider value={known?.ahead ?? 0}>
          <ClusterProblems clusters={clusters} problems={shown.problems} />
          <FleetTable
            data={shown}
            isSorting={isSorting}
            isOutdated={isOutdated}
            sorting={{ sort, order }}
            onSort={setFilters}
            isFiltered={isFiltered}
            onClearFilters={() =>
              setFilters(
                Object.fromEntries(
                  Object.keys(restrictions).map(name => [name, undefined]),
                ),
              )
            }
            onSortAgain={sortAgain}
            onMore={showMore}
          />
          <DeletedSets
            filter={{ cluster: filters.cluster, namespace: filters.namespace }}
          />
        </ServerClock.Provider>
      )}
      {!isSetupInDoubt && <SetupLink />}
    </Content>
  );
}
