import ButtonBase from '@material-ui/core/ButtonBase';
import { makeStyles } from '@material-ui/core/styles';
import Skeleton from '@material-ui/lab/Skeleton';
import { AppListView } from '@stateful-apps/backstage-plugin-common';
import { ToneIcon } from '../../components/ToneIcon';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { countsOf } from './counts';
import { FleetFilters } from './useFleetFilters';

const useStyles = makeStyles(
  theme => ({
    root: { display: 'flex', flexWrap: 'wrap', gap: theme.spacing(1, 1.5) },
    group: {
      display: 'flex',
      flex: '1 1 auto',
      minWidth: 0,
      borderRadius: theme.shape.borderRadius,
      border: `1px solid ${theme.palette.divider}`,
      backgroundColor: theme.palette.background.paper,
    },
    button: {
      flex: '1 1 auto',
      alignItems: 'flex-start',
      gap: theme.spacing(0, 1.5),
      padding: theme.spacing(0.75, 1),
      fontFamily: theme.typography.fontFamily,
      '& + &': { borderLeft: `1px solid ${theme.palette.divider}` },
      '&:hover': { backgroundColor: theme.palette.action.hover },
      '&[aria-pressed=true]': {
        boxShadow: `inset 0 -3px ${theme.palette.primary.main}`,
      },
      '&:focus-visible': { outline: `2px solid ${theme.palette.primary.main}` },
    },
    part: {
      display: 'flex',
      flexDirection: 'column-reverse',
      alignItems: 'center',
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
      '& b': {
        display: 'flex',
        alignItems: 'center',
        gap: 4,
        fontSize: '1.125rem',
        fontVariantNumeric: 'tabular-nums',
      },
    },
  }),
  { name: 'StatefulAppsFleetStrip' },
);

const GROUPS = ['state', 'protection', 'restoreTest'] as const;

/** How many apps work, are protected and are tested. Each count is a filter. */
export function FleetStrip(props: {
  totals: AppListView | undefined;
  filters: FleetFilters;
  onChange: (change: Record<string, string | undefined>) => void;
}) {
  const { totals, filters, onChange } = props;
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  if (!totals) return <Skeleton variant="rect" height={50} />;
  const counts = countsOf(totals, t);
  return (
    <div className={classes.root}>
      {GROUPS.map(name => (
        <div
          key={name}
          className={classes.group}
          role="group"
          aria-label={t(`fleet.counts.${name}`)}
        >
          {counts[name].map(({ value, parts }) => {
            const isChosen = String(filters[name]) === value;
            return (
              <ButtonBase
                key={value}
                className={classes.button}
                aria-pressed={isChosen}
                aria-label={parts
                  .map(it => `${it.word} ${it.count}`)
                  .join(' · ')}
                onClick={() =>
                  onChange({ [name]: isChosen ? undefined : value })
                }
              >
                {parts.map(({ word, tone, count }) => (
                  <span key={word} className={classes.part}>
                    {word}{' '}
                    <b className={count > 0 ? tones[tone] : undefined}>
                      {count > 0 && <ToneIcon tone={tone} fontSize="inherit" />}
                      {count}
                    </b>
                  </span>
                ))}
              </ButtonBase>
            );
          })}
        </div>
      ))}
    </div>
  );
}
