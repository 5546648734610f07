import { makeStyles } from '@material-ui/core/styles';
import classNames from 'classnames';
import { ToneIcon } from '../../components/ToneIcon';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { AnswerCell, AnswerTable } from './model';

const useStyles = makeStyles(
  theme => ({
    scroll: { overflowX: 'auto' },
    table: {
      borderCollapse: 'collapse',
      fontSize: '0.8125rem',
      '& th, & td': {
        padding: theme.spacing(0.75, 1.5),
        textAlign: 'left',
        verticalAlign: 'top',
        border: `1px solid ${theme.palette.divider}`,
        // The table scrolls on narrow pages, so only wider content wraps.
        maxWidth: 280,
        overflowWrap: 'break-word',
      },
      '& thead th, & tbody th': {
        fontWeight: 600,
        color: toneColor('quiet', theme),
        whiteSpace: 'nowrap',
      },
    },
    differs: { boxShadow: `inset 0 0 0 2px ${toneColor('warn', theme)}` },
    value: { display: 'flex', gap: theme.spacing(0.5) },
    icon: { fontSize: '1.125rem', flex: 'none' },
    more: { display: 'block', color: toneColor('quiet', theme) },
    mark: {
      display: 'block',
      fontWeight: 700,
      color: toneColor('warn', theme),
    },
    note: {
      margin: theme.spacing(0.5, 0, 0),
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
    },
  }),
  { name: 'StatefulAppsAnswers' },
);

/** One row per server. Values that differ are framed and labelled. */
export function AnswersTable({ table }: { table: AnswerTable }) {
  const { title, columns, rows, note } = table;
  const classes = useStyles();
  return (
    <>
      <div
        className={classes.scroll}
        role="region"
        aria-label={title}
        // It may be wider than the page, and nothing in it takes the focus by which a keyboard scrolls.
        // eslint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        tabIndex={0}
      >
        <table className={classes.table} aria-label={title}>
          <thead>
            <tr>
              {columns.map(column => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ key, name, cells }) => (
              <tr key={key}>
                <th scope="row">{name}</th>
                {cells.map(cell => (
                  <td
                    key={cell.key}
                    className={classNames({ [classes.differs]: cell.differs })}
                  >
                    <Answer cell={cell} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {note && <p className={classes.note}>{note}</p>}
    </>
  );
}

function Answer({ cell }: { cell: AnswerCell }) {
  const { text, tone, detail, differs } = cell;
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  return (
    <>
      <span className={classNames(classes.value, tones[tone])}>
        <ToneIcon tone={tone} className={classes.icon} />
        {text}
      </span>
      {detail && <span className={classes.more}>{detail}</span>}
      {differs && (
        <span className={classes.mark}>{t('serverViews.standsOut')}</span>
      )}
    </>
  );
}
