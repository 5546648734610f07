import { Content, ContentHeader } from '@backstage/core-components';
import { useState } from 'react';
import { ServerClock } from '../../hooks/ServerClock';
import { useText } from '../../hooks/useText';
import { useFleet } from './useFleet';
import { useFleetFilters } from './useFleetFilters';
import { LiveAge } from '../../components/LiveAge';
import { LoadError } from '../../components/LoadError';
import { ClusterProblems } from './ClusterProblems';
import { FleetFilterBar } from './FleetFilterBar';
import { FleetSkeleton } from '../../components/fleet/FleetSkeleton';
import { FleetStrip } from './FleetStrip';
import { FleetTable } from './FleetTable';
import { UnknownFilters } from '../../components/fleet/UnknownFilters';

/** All stateful apps that the reader may see, the worst first. */
export function Fleet() {
  const t = useText();
  const [filters, setFilters, unknown] = useFleetFilters();
  const { state, sortAgain, showMore } = useFleet(filters);
  const { sort, order, ...restrictions } = filters;
  const known = 'data' in state ? state : undefined;
  const data = known?.data;
  // A new filter begins without data, and its button must not go with the focus on it.
  const [counts, setCounts] = useState(data?.counts);
  if (data && data.counts !== counts) setCounts(data.counts);
  // A new order also begins without data. The old rows stay meanwhile, so that the header keeps the focus.
  const restriction = JSON.stringify(restrictions);
  const [last, setLast] = useState({ restriction, data });
  if (data && (data !== last.data || restriction !== last.restriction))
    setLast({ restriction, data });
  const isSorting =
    state.status === 'connecting' && last.restriction === restriction;
  const shown = isSorting ? last.data : data;
  return (
    <Content>
      <ContentHeader
        titleComponent={
          <FleetStrip
            counts={counts}
            chosen={filters.state}
            onChoose={chosen => setFilters({ state: chosen })}
          />
        }
      >
        <LiveAge state={state} />
      </ContentHeader>
      <FleetFilterBar
        filters={filters}
        clusters={data?.clusters ?? []}
        items={data?.items ?? []}
        onChange={setFilters}
      />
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
      {state.status === 'connecting' && !shown && (
        <FleetSkeleton label={t('fleet.loading')} />
      )}
      {state.status === 'failed' && <LoadError error={state.error} />}
      {shown && (
        <ServerClock.Provider value={known?.ahead ?? 0}>
          <ClusterProblems
            clusters={shown.clusters}
            problems={shown.problems}
          />
          <FleetTable
            data={shown}
            isSorting={isSorting}
            sorting={{ sort, order }}
            onSort={setFilters}
            isFiltered={Object.values(restrictions).some(Boolean)}
            onClearFilters={() =>
              setFilters({
                cluster: undefined,
                namespace: undefined,
                kind: undefined,
                state: undefined,
                search: undefined,
                dataAtRisk: undefined,
                noRecentBackup: undefined,
              })
            }
            onSortAgain={sortAgain}
            onMore={showMore}
          />
        </ServerClock.Provider>
      )}
    </Content>
  );
}
