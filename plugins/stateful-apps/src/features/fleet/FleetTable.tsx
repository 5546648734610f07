import Button from '@material-ui/core/Button';
import Paper from '@material-ui/core/Paper';
import TableSortLabel from '@material-ui/core/TableSortLabel';
import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import { AppSortKey } from '@stateful-apps/backstage-plugin-common';
import { useMemo } from 'react';
import { AppListQuery } from '../../api';
import { DataTable } from '../../components/DataTable';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { lastKnown } from '../../model/appearance';
import { FleetData } from './fleetData';
import { fleetOrder } from './FleetList';
import { FleetTableRow } from './FleetTableRow';
import { fleetRow } from './model';

/** Widths are in pixels, and the status takes the rest. */
const COLUMNS: ReadonlyArray<{
  id:
    | 'app'
    | 'cluster'
    | 'namespace'
    | 'kind'
    | 'state'
    | 'identities'
    | 'canLose'
    | 'storage'
    | 'usage'
    | 'backup'
    | 'owner'
    | 'entity'
    | 'changed';
  key?: AppSortKey;
  width?: number;
}> = [
  { id: 'app', key: 'name', width: 112 },
  { id: 'state', key: 'state' },
  { id: 'identities', key: 'replicas', width: 76 },
  { id: 'canLose', key: 'canLose', width: 80 },
  { id: 'storage', key: 'storage', width: 116 },
  { id: 'usage', key: 'usage', width: 68 },
  { id: 'backup', key: 'backup', width: 112 },
  { id: 'cluster', key: 'cluster', width: 80 },
  { id: 'namespace', key: 'namespace', width: 100 },
  { id: 'kind', key: 'kind', width: 68 },
  { id: 'owner', width: 96 },
  { id: 'entity', width: 88 },
  { id: 'changed', key: 'changed', width: 80 },
];

/** A CSS selector for the cells of the given columns. */
function cellsOf(...ids: Array<(typeof COLUMNS)[number]['id']>): string {
  return ids
    .map(id => COLUMNS.findIndex(column => column.id === id) + 1)
    .map(position => `&& tr > :nth-child(${position})`)
    .join(', ');
}

const useStyles = makeStyles(
  theme => ({
    table: {
      tableLayout: 'fixed',
      '@media (min-width: 700px)': { minWidth: 720 },
      // Beside Backstage's sidebar, all columns fit only on a wide screen.
      '@media (max-width: 1499px)': {
        [cellsOf('kind', 'changed')]: { display: 'none' },
      },
      '@media (max-width: 1099px)': {
        [cellsOf('usage', 'entity')]: { display: 'none' },
      },
      '@media (max-width: 1349px)': {
        [cellsOf('cluster', 'namespace')]: { display: 'none' },
        '& tbody th::after': {
          content: 'attr(data-location)',
          display: 'block',
          fontSize: '0.8125rem',
          fontWeight: 400,
          color: toneColor('quiet', theme),
        },
      },
    },
    sort: {
      position: 'relative',
      minHeight: 24,
      '& svg': {
        position: 'absolute',
        left: '100%',
        margin: 0,
        fontSize: '0.875rem',
      },
      '&:focus-visible': { outline: `2px solid ${theme.palette.primary.main}` },
    },
    foot: {
      display: 'flex',
      alignItems: 'center',
      gap: theme.spacing(2),
      minHeight: 48,
      padding: theme.spacing(1, 1.25),
      fontFamily: theme.typography.fontFamily,
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
    },
    empty: { padding: theme.spacing(4), textAlign: 'center' },
    button: { textTransform: 'none' },
  }),
  { name: 'StatefulAppsFleetTable' },
);

type Sorting = Pick<AppListQuery, 'sort' | 'order'>;

/** One row for each app; rows change in place. */
export function FleetTable(props: {
  data: FleetData;
  sorting: Sorting;
  onSort: (sorting: Sorting) => void;
  /** Whether the rows are still in the previous order. */
  isSorting: boolean;
  isFiltered: boolean;
  onClearFilters: () => void;
  onSortAgain: () => void;
  onMore: () => void;
  /** Whether the rows may no longer be true. */
  isOutdated?: boolean;
}) {
  const { items, total, nextCursor } = props.data;
  const classes = useStyles();
  const t = useText();
  const rows = useMemo(() => items.map(item => fleetRow(item, t)), [items, t]);
  const { sort = 'state', order = 'asc' } = props.sorting;
  const compare = fleetOrder(props.sorting);
  const isSorted = items.every(
    (item, at) => at === 0 || compare(items[at - 1], item) <= 0,
  );
  const direction = order === 'asc' ? 'ascending' : 'descending';
  const labelOf = (id: (typeof COLUMNS)[number]['id']) =>
    t(id === 'state' ? 'fleet.state' : `fleet.columns.${id}`);
  if (rows.length === 0) {
    return (
      <Paper variant="outlined" className={classes.empty}>
        <Typography gutterBottom>
          {props.isFiltered ? t('fleet.empty') : t('fleet.emptyAll')}
        </Typography>
        {props.isFiltered && (
          <Button
            variant="outlined"
            color="primary"
            className={classes.button}
            onClick={props.onClearFilters}
          >
            {t('fleet.clearFilters')}
          </Button>
        )}
      </Paper>
    );
  }
  return (
    <Paper variant="outlined">
      <DataTable
        columns={COLUMNS.map(({ id }) => labelOf(id))}
        className={classes.table}
        aria-label={t('fleet.caption')}
        aria-busy={props.isSorting}
        head={COLUMNS.map(({ id, key, width }) => {
          const label = labelOf(id);
          return (
            <th
              key={id}
              scope="col"
              style={{ width }}
              data-sorts={key}
              aria-sort={key === sort ? direction : undefined}
            >
              {key ? (
                <TableSortLabel
                  active={key === sort}
                  direction={key === sort ? order : 'asc'}
                  className={classes.sort}
                  onClick={() =>
                    props.onSort({
                      sort: key,
                      order:
                        key === sort && order === 'asc' ? 'desc' : undefined,
                    })
                  }
                >
                  {label}
                </TableSortLabel>
              ) : (
                label
              )}
            </th>
          );
        })}
      >
        {rows.map(row => (
          <FleetTableRow
            key={row.key}
            row={props.isOutdated ? { ...row, ...lastKnown(row, t) } : row}
            isOutdated={props.isOutdated}
          />
        ))}
      </DataTable>
      <div className={classes.foot}>
        <span>
          {t('fleet.shown', {
            shown: String(rows.length),
            total: String(total),
          })}
        </span>
        {nextCursor && (
          <Button
            size="small"
            color="primary"
            className={classes.button}
            onClick={props.onMore}
          >
            {t('fleet.more')}
          </Button>
        )}
        {!isSorted && !props.isSorting && (
          <Button
            size="small"
            color="primary"
            className={classes.button}
            onClick={props.onSortAgain}
          >
            {t('fleet.sortAgain')}
          </Button>
        )}
      </div>
    </Paper>
  );
}
