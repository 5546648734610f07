import { alpha, makeStyles } from '@material-ui/core/styles';
import classNames from 'classnames';
import { FactLine } from '../../components/FactLine';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { InlineFacts } from './InlineFacts';
import { BoardAspect, IdentityModel } from './model/board';

const useStyles = makeStyles(
  theme => ({
    disk: {
      display: 'flex',
      alignItems: 'center',
      gap: theme.spacing(1.25),
      maxWidth: 440,
      padding: theme.spacing(0.5, 1),
      border: '1px dashed',
      borderRadius: 6,
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
    },
    durable: { borderStyle: 'solid' },
    onlyCopy: {
      color: toneColor('warn', theme),
      backgroundColor: alpha(theme.palette.warning.main, 0.1),
      '& $label': {
        padding: '1px 8px',
        borderRadius: 4,
        color: theme.palette.background.paper,
        backgroundColor: toneColor('warn', theme),
      },
    },
    lost: {
      color: toneColor('bad', theme),
      backgroundColor: alpha(theme.palette.error.main, 0.08),
    },
    drawing: { flex: 'none', width: 28, stroke: 'currentColor' },
    grooves: { stroke: theme.palette.background.paper },
    text: { minWidth: 0 },
    label: {
      display: 'inline-block',
      marginRight: 6,
      fontSize: '0.875rem',
      fontWeight: 700,
    },
  }),
  { name: 'StatefulAppsDisk' },
);

const CYLINDER = 'M1 6a13 5 0 0 1 26 0v22a13 5 0 0 1-26 0Z';
const QUESTION_MARK = 'M10.5 18a3.5 3.5 0 1 1 3.5 3.5v3m0 2v2';
const groove = (y: number): string => `M1 ${y}a13 5 0 0 0 26 0`;

/**
 * One aspect of a replica. Its volumes are drawn as a disk: filled if it has
 * data, and with a solid frame if it outlives the pod. The text says the same.
 * If the app's data is not queried, the PVC's name heads the disk.
 */
export function BoardCell(props: {
  identity: IdentityModel;
  aspect: BoardAspect;
  asOf: string;
}) {
  const { cells, data, isDurable } = props.identity;
  const classes = useStyles();
  const t = useText();
  const { aspect, asOf } = props;
  const facts = cells[aspect] ?? [];
  if (aspect !== 'volumes') return <InlineFacts facts={facts} asOf={asOf} />;
  // Of several PVCs, each stays beside its own size and usage.
  const claims = facts.filter(it => it.key.endsWith('/claim'));
  const heading = !data && claims.length === 1 ? claims[0] : undefined;
  const outlives = t('overview.outlivesPod');
  const hasData = data === 'present' || data === 'only-copy';
  return (
    <div
      className={classNames(classes.disk, {
        [classes.durable]: isDurable,
        [classes.onlyCopy]: data === 'only-copy',
        [classes.lost]: facts.some(
          it => it.key.endsWith('/data') && it.tone === 'bad',
        ),
      })}
    >
      <svg
        viewBox="0 0 28 34"
        fill="none"
        strokeWidth={1.5}
        className={classes.drawing}
        aria-hidden
      >
        <path d={CYLINDER} fill={hasData ? 'currentColor' : 'none'} />
        <path
          d={(hasData || !data ? [6, 13, 20] : [6]).map(groove).join('')}
          className={classNames({ [classes.grooves]: hasData })}
        />
        {data === 'unknown' && <path d={QUESTION_MARK} />}
      </svg>
      <div className={classes.text}>
        {data && <b className={classes.label}>{t(`overview.data.${data}`)}</b>}
        {heading && (
          <div className={classes.label}>
            <FactLine fact={heading} asOf={asOf} />
          </div>
        )}{' '}
        {isDurable && (data || heading ? `(${outlives})` : outlives)}
        <InlineFacts facts={facts.filter(it => it !== heading)} asOf={asOf} />
      </div>
    </div>
  );
}
