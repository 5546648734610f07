import { makeStyles } from '@material-ui/core/styles';
import classNames from 'classnames';
import { ChangingText } from '../../components/ChangingText';
import { StepTime } from '../../components/StepTime';
import { ToneIcon } from '../../components/ToneIcon';
import { useToneStyles } from '../../components/useToneStyles';
import { RepairMenu } from '../operations/RepairMenu';
import { IdentityModel } from './model/board';

const useStyles = makeStyles(
  theme => ({
    top: {
      display: 'flex',
      alignItems: 'flex-start',
      justifyContent: 'space-between',
    },
    title: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      gap: theme.spacing(0, 1.25),
    },
    name: {
      fontSize: '0.875rem',
      fontWeight: 600,
      overflowWrap: 'anywhere',
      color: theme.palette.text.primary,
    },
    state: {
      display: 'flex',
      alignItems: 'center',
      gap: 4,
      fontSize: '0.8125rem',
      fontWeight: 600,
    },
    icon: { fontSize: '1.125rem' },
    absent: { fontWeight: 400 },
    sentence: {
      marginTop: 2,
      fontSize: '0.8125rem',
      fontWeight: 400,
      lineHeight: 1.4,
      overflowWrap: 'anywhere',
    },
  }),
  { name: 'StatefulAppsIdentityHead' },
);

/** A replica's name and status, with its status message if it has one. */
export function IdentityHead(props: { identity: IdentityModel }) {
  const { ordinal, name, word, tone, sentence, next, absent } = props.identity;
  const classes = useStyles();
  const tones = useToneStyles();
  return (
    <>
      <div className={classes.top}>
        <div className={classes.title}>
          <span className={classes.name}>{name}</span>
          <div className={classNames(classes.state, tones[tone])}>
            <ToneIcon tone={tone} className={classes.icon} />
            <ChangingText text={word} />
            {absent && <span className={classes.absent}>· {absent}</span>}
          </div>
        </div>
        <RepairMenu name={name} ordinal={ordinal} />
      </div>
      {sentence && (
        <div className={classNames(classes.sentence, tones.quiet)}>
          <ChangingText text={sentence} />
        </div>
      )}
      {next && (
        <div className={classNames(classes.sentence, tones.quiet)}>
          <StepTime step={next} />
        </div>
      )}
    </>
  );
}
