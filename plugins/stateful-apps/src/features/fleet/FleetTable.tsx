import Paper from '@material-ui/core/Paper';
import TableSortLabel from '@material-ui/core/TableSortLabel';
import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import classNames from 'classnames';
import { useMemo } from 'react';
import { AppListQuery } from '../../api';
import { DataTable, NARROW } from '../../components/DataTable';
import { TextButton } from '../../components/TextButton';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { lastKnown } from '../../model/appearance';
import { FleetData } from './fleetData';
import { fleetOrder } from './FleetList';
import { EXTRA_COLUMNS, FleetTableRow } from './FleetTableRow';
import { columnLabel, FleetColumn, fleetRow } from './model';

/** The status takes the rest of the width. A column's header has one label for each line of its cells. */
const COLUMNS: ReadonlyArray<{ keys: FleetColumn[]; width?: number | string }> =
  [
    { keys: ['name'], width: '14%' },
    { keys: ['state'] },
    { keys: ['replicas'], width: 72 },
    { keys: ['usage', 'storage'], width: 160 },
    { keys: ['protection'], width: '24%' },
    { keys: ['test'], width: 116 },
    { keys: ['owner'], width: '8%' },
  ];

const useStyles = makeStyles(
  theme => ({
    table: { tableLayout: 'fixed', minWidth: 960, [NARROW]: { minWidth: 0 } },
    withExtra: { minWidth: 1080, [NARROW]: { minWidth: 0 } },
    sort: {
      position: 'relative',
      minHeight: 24,
      '&:not(:last-child)': { marginRight: theme.spacing(2) },
      '& svg': {
        position: 'absolute',
        left: '100%',
        margin: 0,
        fontSize: '0.875rem',
      },
      '&:focus-visible': { outline: `2px solid ${theme.palette.primary.main}` },
    },
    label: { lineHeight: '24px' },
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
  }),
  { name: 'StatefulAppsFleetTable' },
);

type Sorting = Pick<AppListQuery, 'sort' | 'order'>;

const isSortable = (key: FleetColumn) => key !== 'test' && key !== 'owner';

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
  const extra = EXTRA_COLUMNS.find(key => key === sort);
  const columns: typeof COLUMNS = extra
    ? [...COLUMNS, { keys: [extra], width: 116 }]
    : COLUMNS;
  if (rows.length === 0) {
    return (
      <Paper variant="outlined" className={classes.empty}>
        <Typography gutterBottom>
          {props.isFiltered ? t('fleet.empty') : t('fleet.emptyAll')}
        </Typography>
        {props.isFiltered && (
          <TextButton variant="outlined" onClick={props.onClearFilters}>
            {t('fleet.clearFilters')}
          </TextButton>
        )}
      </Paper>
    );
  }
  return (
    <Paper variant="outlined">
      <DataTable
        columns={columns.map(({ keys }) => columnLabel(keys.at(-1)!, t))}
        className={classNames(classes.table, extra && classes.withExtra)}
        aria-label={t('fleet.caption')}
        aria-busy={props.isSorting}
        head={columns.map(({ keys, width }) => (
          <th
            key={keys[0]}
            scope="col"
            style={{ width }}
            data-sorts={keys.find(isSortable)}
            aria-sort={keys.some(it => it === sort) ? direction : undefined}
          >
            {keys.map(key =>
              isSortable(key) ? (
                <TableSortLabel
                  key={key}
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
                  {columnLabel(key, t)}
                </TableSortLabel>
              ) : (
                <span key={key} className={classes.label}>
                  {columnLabel(key, t)}
                </span>
              ),
            )}
          </th>
        ))}
      >
        {rows.map(row => (
          <FleetTableRow
            key={row.key}
            row={props.isOutdated ? { ...row, ...lastKnown(row, t) } : row}
            isOutdated={props.isOutdated}
            extra={extra}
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
          <TextButton onClick={props.onMore}>{t('fleet.more')}</TextButton>
        )}
        {!isSorted && !props.isSorting && (
          <TextButton onClick={props.onSortAgain}>
            {t('fleet.sortAgain')}
          </TextButton>
        )}
      </div>
    </Paper>
  );
}
