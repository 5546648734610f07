import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import { PreflightFinding } from '@stateful-apps/backstage-plugin-common';
import { ToneIcon } from '../components/ToneIcon';
import { useToneStyles } from '../components/useToneStyles';
import { useText } from '../hooks/useText';
import { Tone } from '../model/Fact';
import { visibleSentence } from '../viewModel/visibleSentence';

const TONES: Record<PreflightFinding['level'], Tone> = {
  pass: 'good',
  warning: 'warn',
  unknown: 'unknown',
  refusal: 'bad',
};

const useStyles = makeStyles(
  theme => ({
    list: { listStyle: 'none', margin: 0, padding: 0 },
    finding: {
      display: 'grid',
      gridTemplateColumns: '24px 76px minmax(0, 1fr)',
      gap: theme.spacing(1),
      padding: theme.spacing(0.75, 0),
    },
    icon: { fontSize: '1.25rem' },
    level: { fontWeight: 600 },
  }),
  { name: 'StatefulAppsPreflightFindings' },
);

/** Every finding with its sign, its word, and what to do about it. */
export function PreflightFindings(props: { findings: PreflightFinding[] }) {
  const t = useText();
  const classes = useStyles();
  const tones = useToneStyles();
  return (
    <ul className={classes.list} aria-label={t('create.preflight.findings')}>
      {props.findings.map(({ check, level, sentence, next }) => (
        <li key={`${check} ${sentence}`} className={classes.finding}>
          <ToneIcon
            tone={TONES[level]}
            className={`${classes.icon} ${tones[TONES[level]]}`}
          />
          <Typography
            variant="body2"
            className={`${classes.level} ${tones[TONES[level]]}`}
          >
            {t(`create.preflight.level.${level}`)}
          </Typography>
          <Typography variant="body2" component="div">
            {visibleSentence(sentence)}
            {next && <div>{visibleSentence(next)}</div>}
          </Typography>
        </li>
      ))}
    </ul>
  );
}
