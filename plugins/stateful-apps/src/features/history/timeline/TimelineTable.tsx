import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import classNames from 'classnames';
import { memo, ReactNode } from 'react';
import useSet from 'react-use/esm/useSet';
import { DataTable } from '../../../components/DataTable';
import { FactLine } from '../../../components/FactLine';
import { InlineCode } from '../../../components/InlineCode';
import { TextButton } from '../../../components/TextButton';
import { ToneIcon } from '../../../components/ToneIcon';
import { useFactNavigation } from '../../../components/useFactNavigation';
import { UserLink } from '../../../components/UserLink';
import { useToneStyles } from '../../../components/useToneStyles';
import { Time } from '../../../components/Time';
import { useText } from '../../../hooks/useText';
import { visibleText } from '../../../model/text';
import { useOpenRepair } from '../../operations/useOpenRepair';
import { TimelineRowModel } from './model';

const useTimelineRowStyles = makeStyles(
  theme => ({
    time: {
      whiteSpace: 'nowrap',
      fontVariantNumeric: 'tabular-nums',
      [theme.breakpoints.down('sm')]: { whiteSpace: 'normal' },
    },
    band: { borderLeft: '6px solid currentColor', whiteSpace: 'nowrap' },
    state: { display: 'inline-flex', alignItems: 'center', gap: 4 },
    isNew: { fontWeight: 700 },
    icon: { fontSize: '1rem' },
    lane: { whiteSpace: 'nowrap' },
    link: { display: 'inline-block', lineHeight: '24px' },
    what: { minWidth: 180 },
  }),
  { name: 'StatefulAppsTimelineRow' },
);

/** One entry of a timeline. */
const TimelineRow = memo(
  (props: { row: TimelineRowModel; link?: string; fold?: ReactNode }) => {
    const { at, state, about, what, initiator } = props.row;
    const { link } = props;
    const t = useText();
    const classes = useTimelineRowStyles();
    const tones = useToneStyles();
    return (
      <tr>
        <td className={classes.time}>
          <Time seconds instant={at} />
        </td>
        <td className={classNames(state && [classes.band, tones[state.tone]])}>
          {state && (
            <span
              className={classNames(classes.state, {
                [classes.isNew]: state.isNew,
              })}
            >
              {state.isNew && (
                <ToneIcon tone={state.tone} className={classes.icon} />
              )}
              {state.word}
            </span>
          )}
        </td>
        <td className={classes.lane}>{about}</td>
        <td className={classes.what}>
          {link ? (
            <div>
              <InlineCode text={what.text} />
            </div>
          ) : (
            <FactLine fact={what} asOf={at} />
          )}
          {initiator && (
            <UserLink
              user={initiator}
              within={`${t('timeline.by', { sentence: '', initiator: visibleText(initiator) })} `}
            />
          )}
          {link && (
            <Link to={link} className={classes.link}>
              {t('timeline.openRun')}
            </Link>
          )}
          {props.fold && <> · {props.fold}</>}
        </td>
      </tr>
    );
  },
);

TimelineRow.displayName = 'TimelineRow';

/** The entries, newest first, with the status as a band. */
export function TimelineTable(props: {
  app: AppRef;
  rows: TimelineRowModel[];
}) {
  const { app, rows } = props;
  const { linkTo } = useOpenRepair(app);
  const [unfolded, { toggle }] = useSet(new Set<string>());
  const t = useText();
  const navigation = useFactNavigation();
  return (
    <DataTable
      {...navigation}
      aria-label={t('timeline.title')}
      columns={(['when', 'state', 'lane', 'what'] as const).map(it =>
        t(`timeline.${it}`),
      )}
    >
      {rows
        .filter(({ within }) => !within || unfolded.has(within))
        .map(({ key, ...row }) => (
          <TimelineRow
            key={key}
            row={{ key, ...row }}
            fold={
              row.folds && (
                <TextButton
                  aria-expanded={unfolded.has(key)}
                  onClick={() => toggle(key)}
                >
                  {t(unfolded.has(key) ? 'timeline.fold' : 'timeline.unfold', {
                    total: String(row.folds),
                  })}
                </TextButton>
              )
            }
            link={row.run && linkTo({ id: row.run })}
          />
        ))}
    </DataTable>
  );
}
