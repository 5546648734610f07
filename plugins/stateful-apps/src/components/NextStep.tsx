import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { useText } from '../hooks/useText';
import { StepModel } from '../model/step';
import { CopyButton } from './CopyButton';
import { StepTime } from './StepTime';
import { toneColor } from './useToneStyles';
import { GuideLinks } from '../features/manual/GuideLinks';

const useStyles = makeStyles(
  theme => ({
    root: {
      marginTop: theme.spacing(0.5),
      fontSize: '0.875rem',
      lineHeight: 1.5,
      color: toneColor('quiet', theme),
    },
    label: { fontWeight: 600 },
    // It wraps: a region that scrolls by itself could not be scrolled by keyboard.
    command: { display: 'block', overflowWrap: 'anywhere' },
  }),
  { name: 'StatefulAppsNextStep' },
);

/** What is expected next: what it waits for and how long, or what a person has to do. */
export function NextStep(props: { step: StepModel }) {
  const { step } = props;
  const { sentence, link } = step;
  const classes = useStyles();
  const t = useText();
  return (
    <div className={classes.root}>
      <span className={classes.label}>{t('diagnosis.next')}</span>{' '}
      {link ? (
        <Link to={link}>{sentence}</Link>
      ) : (
        <GuideLinks text={sentence} />
      )}{' '}
      <StepTime step={step} />
      {step.command && (
        <span className={classes.command}>
          <code>{step.command}</code>
          <CopyButton text={step.command} label={t('diagnosis.copyCommand')} />
        </span>
      )}
    </div>
  );
}
