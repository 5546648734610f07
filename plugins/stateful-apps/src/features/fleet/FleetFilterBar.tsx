import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import Typography from '@material-ui/core/Typography';
import IconButton from '@material-ui/core/IconButton';
import InputAdornment from '@material-ui/core/InputAdornment';
import TextField from '@material-ui/core/TextField';
import { makeStyles } from '@material-ui/core/styles';
import ClearIcon from '@material-ui/icons/Clear';
import FilterListIcon from '@material-ui/icons/FilterList';
import SearchIcon from '@material-ui/icons/Search';
import {
  AdviceReason,
  AppKindName,
  AppSortKey,
  AppSummary,
  ClusterStatusView,
  parseAppId,
  PROTECTION_STATES,
  RESTORE_TEST_STATES,
} from '@stateful-apps/backstage-plugin-common';
import { ADVICE_REASONS } from '@stateful-apps/backstage-plugin-common/internal';
import { useState } from 'react';
import useDebounce from 'react-use/esm/useDebounce';
import { TextButton } from '../../components/TextButton';
import { toneColor } from '../../components/useToneStyles';
import { useTypedValue } from '../../hooks/useTypedValue';
import { useText } from '../../hooks/useText';
import { NOT_PROTECTED } from '../../model/protectionAnswer';
import { isCounted, UNTESTED } from './counts';
import { FilterSelect, TextFilter } from './filters';
import { columnLabel } from './model';
import {
  APP_KINDS,
  FleetFilters,
  parseStates,
  SORT_KEYS,
} from './useFleetFilters';

const useStyles = makeStyles(
  theme => ({
    // The search shares the page's toolbar, and the filters wrap below it.
    root: { display: 'contents' },
    filters: {
      display: 'flex',
      flexWrap: 'wrap',
      gap: theme.spacing(1.5),
      order: 1,
      margin: theme.spacing(0.5, 0),
      width: '100%',
    },
    mine: { marginLeft: 0 },
    search: {
      flex: '1 1 180px',
      maxWidth: 300,
      '& input': { fontSize: '0.875rem', padding: theme.spacing(1, 0) },
      backgroundColor: theme.palette.background.paper,
    },
    label: { color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsFleetFilters' },
);

const TYPING_PAUSE_MS = 300;
/** The backend's limit. */
const MAX_SEARCH_LENGTH = 100;

/** Search and filters of the fleet page. */
export function FleetFilterBar(props: {
  filters: FleetFilters;
  clusters: ClusterStatusView[];
  items: AppSummary[];
  onChange: (change: FleetFilters) => void;
}) {
  const { filters, clusters, items, onChange } = props;
  const classes = useStyles();
  const t = useText();
  const { typed, setTyped, apply } = useTypedValue(filters.search, search =>
    onChange({ search }),
  );
  useDebounce(() => apply(typed), TYPING_PAUSE_MS, [typed]);
  const [isOpen, setOpen] = useState<boolean>();
  const active = Object.entries(filters).filter(
    ([name, value]) =>
      value &&
      !['search', 'sort', 'order'].includes(name) &&
      !isCounted(name, value),
  ).length;
  // A link's filters must be in view, and stay there while they are cleared.
  if (isOpen === undefined && active > 0) setOpen(true);
  const namespaces = [
    ...new Set(items.map(({ id }) => parseAppId(id).namespace)),
  ].sort();
  return (
    <div className={classes.root} role="search" aria-label={t('fleet.filters')}>
      <TextField
        size="small"
        variant="outlined"
        className={classes.search}
        id="stateful-apps-search"
        label={t('fleet.search')}
        placeholder={t('fleet.searchHint')}
        inputProps={{ maxLength: MAX_SEARCH_LENGTH }}
        InputLabelProps={{ className: classes.label }}
        value={typed}
        onChange={event => setTyped(event.target.value)}
        InputProps={{
          startAdornment: (
            <InputAdornment position="start">
              <SearchIcon fontSize="small" aria-hidden />
            </InputAdornment>
          ),
          endAdornment: typed && (
            <IconButton
              size="small"
              aria-label={t('fleet.clearSearch')}
              onClick={() => setTyped('')}
            >
              <ClearIcon fontSize="small" />
            </IconButton>
          ),
        }}
      />
      <TextButton
        startIcon={<FilterListIcon />}
        aria-expanded={isOpen ?? false}
        onClick={() => setOpen(!isOpen)}
      >
        {active > 0
          ? t('fleet.showFilters', { total: String(active) })
          : t('fleet.filters')}
      </TextButton>
      {isOpen && (
        <div className={classes.filters}>
          <FilterSelect
            id="stateful-apps-cluster"
            label={t('fleet.cluster')}
            value={filters.cluster}
            options={clusters.map(({ name, title }) => ({
              value: name,
              label: title ?? name,
            }))}
            onChange={cluster => onChange({ cluster })}
          />
          <TextFilter
            name="namespace"
            value={filters.namespace}
            listed={namespaces}
            onChange={namespace => onChange({ namespace })}
          />
          <TextFilter
            name="owner"
            value={filters.owner}
            listed={[...new Set(items.flatMap(it => it.owners ?? []))].sort()}
            onChange={owner => onChange({ owner })}
          />
          <TextFilter
            name="node"
            value={filters.node}
            listed={[]}
            onChange={node => onChange({ node })}
          />
          <FilterSelect
            id="stateful-apps-kind"
            label={t('fleet.kind')}
            value={filters.kind}
            options={APP_KINDS.map(kind => ({
              value: kind,
              label: t(`kind.${kind}`),
            }))}
            onChange={kind =>
              onChange({ kind: kind as AppKindName | undefined })
            }
          />
          <FilterSelect
            id="stateful-apps-protection"
            label={columnLabel('protection', t)}
            value={filters.protection?.join()}
            options={[
              {
                value: NOT_PROTECTED.join(),
                label: t('fleet.protection.notProtected'),
              },
              ...PROTECTION_STATES.map(value => ({
                value,
                label: t(`fleet.protection.${value}`),
              })),
            ]}
            onChange={value =>
              onChange({ protection: parseStates(PROTECTION_STATES, value) })
            }
          />
          <FilterSelect
            id="stateful-apps-restore-test"
            label={columnLabel('test', t)}
            value={filters.restoreTest?.join()}
            options={[
              { value: UNTESTED.join(), label: t('fleet.counts.untested') },
              ...RESTORE_TEST_STATES.map(value => ({
                value,
                label: t(`restoreTests.state.${value}`),
              })),
            ]}
            onChange={value =>
              onChange({ restoreTest: parseStates(RESTORE_TEST_STATES, value) })
            }
          />
          <FilterSelect
            id="stateful-apps-recommendation"
            label={t('fleet.recommendation')}
            value={filters.recommendation}
            options={ADVICE_REASONS.filter(
              it => it !== 'ManagedBySource' && it !== 'SingleCopy',
            )
              .sort()
              .map(value => ({ value, label: value }))}
            onChange={value =>
              onChange({ recommendation: value as AdviceReason | undefined })
            }
          />
          <FilterSelect
            id="stateful-apps-sort"
            label={t('fleet.sortBy')}
            defaultLabel={columnLabel('state', t)}
            value={filters.sort === 'state' ? undefined : filters.sort}
            options={SORT_KEYS.filter(it => it !== 'state').map(value => ({
              value,
              label: columnLabel(value, t),
            }))}
            onChange={sort =>
              onChange({
                sort: sort as AppSortKey | undefined,
                order: undefined,
              })
            }
          />
          <FormControlLabel
            className={classes.mine}
            title={t('fleet.mineHelp')}
            label={<Typography variant="body2">{t('fleet.mine')}</Typography>}
            control={
              <Checkbox
                size="small"
                color="primary"
                checked={filters.mine ?? false}
                onChange={(_event, mine) => onChange({ mine })}
              />
            }
          />
        </div>
      )}
    </div>
  );
}
