import { makeStyles } from '@material-ui/core/styles';
import { useText } from '../../hooks/useText';
import { TimelineModel } from '../../features/timeline/model';
import { toneColor } from '../useToneStyles';
import { useFactNavigation } from '../useFactNavigation';
import { TimelineRow } from '../../features/timeline/TimelineTable';

const useStyles = makeStyles(
  theme => ({
    scroll: { overflowX: 'auto' },
    table: {
      width: '100%',
      borderCollapse: 'collapse',
      fontSize: '0.875rem',
      lineHeight: 1.45,
      '& th, & td': {
        padding: theme.spacing(0.5, 1.5),
        textAlign: 'left',
        verticalAlign: 'top',
      },
      '& th': {
        fontWeight: 600,
        color: toneColor('quiet', theme),
        whiteSpace: 'nowrap',
      },
    },
  }),
  { name: 'StatefulAppsTimelineTable' },
);

/** One axis from the newest entry down, with the verdict as a band and a lane for each thing that entries are about. */
export function TimelineTable({ timeline }: { timeline: TimelineModel }) {
  const classes = useStyles();
  const t = useText();
  const navigation = useFactNavigation();
  return (
    <div className={classes.scroll}>
      <table
        {...navigation}
        className={classes.table}
        aria-label={t('timeline.title')}
      >
        <thead>
          <tr>
            <th scope="col">{t('timeline.when')}</th>
            <th scope="col">{t('timeline.state')}</th>
            <th scope="col">{t('timeline.lane')}</th>
            <th scope="col">{t('timeline.what')}</th>
          </tr>
        </thead>
        <tbody>
          {timeline.rows.map(({ key, ...row }) => (
            <TimelineRow
              key={key}
              row={{ key, ...row }}
              lanes={timeline.lanes}
            />
          ))}
        </tbody>
      </table>
    </div>
  );
}
