import { useApi } from '@backstage/core-plugin-api';
import { makeStyles } from '@material-ui/core/styles';
import ToggleButton from '@material-ui/lab/ToggleButton';
import ToggleButtonGroup from '@material-ui/lab/ToggleButtonGroup';
import {
  AppRef,
  AppView,
  TrendRange,
  TrendsView,
} from '@stateful-apps/backstage-plugin-common';
import { ReactNode, useCallback } from 'react';
import { useSearchParams } from 'react-router-dom';
import { StatefulAppsApi, statefulAppsApiRef } from '../../../api';
import { AsyncContent } from '../../../components/AsyncContent';
import { Section } from '../../../components/Section';
import { useAppQuery } from '../../../hooks/useAppQuery';
import { usePoll } from '../../../hooks/usePoll';
import { useText } from '../../../hooks/useText';

const RANGES: readonly TrendRange[] = ['1h', '24h', '7d'];
const POLL_MS: Record<TrendRange, number> = {
  '1h': 15_000,
  '24h': 60_000,
  '7d': 300_000,
};

const useStyles = makeStyles(
  theme => ({
    root: {
      position: 'relative',
      // Leaves room for the range control.
      '& > section > h3, & > section > h3 + p': { marginRight: 150 },
    },
    range: {
      position: 'absolute',
      top: theme.spacing(1.5),
      right: theme.spacing(2),
    },
    button: {
      padding: theme.spacing(0.25, 1.25),
      textTransform: 'none',
      fontWeight: 400,
      color: theme.palette.text.primary,
      '&[aria-pressed="true"]': {
        fontWeight: 700,
        color: theme.palette.text.primary,
      },
      '&:focus-visible': { outline: `2px solid ${theme.palette.primary.main}` },
    },
  }),
  { name: 'StatefulAppsTrendsSection' },
);

interface Props {
  view: AppView;
  title: string;
  description?: string;
  /** Polls no more often than this. */
  minPollMs?: number;
  children: (trends: TrendsView) => ReactNode;
}

/** A section that loads an app's trends for the range in `?range=`. Renders nothing if the API has no trends. */
export function TrendsSection(props: Props) {
  const api = useApi(statefulAppsApiRef);
  return api.getTrends ? <SupportedSection {...props} /> : null;
}

function SupportedSection(props: Props) {
  const { view, title, description, minPollMs = 0, children } = props;
  const classes = useStyles();
  const t = useText();
  const [search, setSearch] = useSearchParams();
  const asked = search.get('range')?.trim().toLowerCase();
  const range = RANGES.find(each => each === asked) ?? '1h';
  const load = useCallback(
    (api: StatefulAppsApi, ref: AppRef) => api.getTrends!(ref, range),
    [range],
  );
  // The 1 h range is fine enough to show a change at once.
  const mark =
    range === '1h'
      ? [view.timeline, view.backup?.lastAt, view.verdict.state].join()
      : '';
  const answer = useAppQuery(view.ref, mark, load);
  usePoll(answer.retry, Math.max(POLL_MS[range], minPollMs));

  function select(next: TrendRange | null) {
    if (!next) return;
    const query = new URLSearchParams(search);
    query.set('range', next);
    setSearch(query, { replace: true });
  }

  return (
    <div className={classes.root}>
      <Section title={title} description={description}>
        <ToggleButtonGroup
          exclusive
          size="small"
          className={classes.range}
          aria-label={t('trends.range.label')}
          value={range}
          onChange={(_event, next) => select(next)}
        >
          {RANGES.map(each => (
            <ToggleButton key={each} value={each} className={classes.button}>
              {t(`trends.range.${each}`)}
            </ToggleButton>
          ))}
        </ToggleButtonGroup>
        <AsyncContent answer={answer} of="trends">
          {children}
        </AsyncContent>
      </Section>
    </div>
  );
}
