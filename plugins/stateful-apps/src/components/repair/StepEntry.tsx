import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import { useState } from 'react';
import { useText } from '../../hooks/useText';
import { RepairModel } from '../../features/repair/model/plan';
import { CopyBlock } from '../Copy';
import { ToneIcon } from '../ToneIcon';
import { Collapsible } from '../Collapsible';
import { toneColor, useToneStyles } from '../useToneStyles';

const useStyles = makeStyles(
  theme => ({
    root: { marginBottom: theme.spacing(1), overflowWrap: 'anywhere' },
    noReturn: {
      display: 'flex',
      alignItems: 'center',
      gap: theme.spacing(0.5),
      fontSize: '0.8125rem',
    },
    icon: { fontSize: '1rem' },
    expects: { fontSize: '0.8125rem', color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsStepEntry' },
);

/** One step of a plan; the commands that do it unfold below. */
export function StepEntry(props: {
  step: RepairModel['steps'][number];
  /** Whether a person has to do it. */
  isByHand: boolean;
}) {
  const { number, sentence, commands, expects, isPointOfNoReturn } = props.step;
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const [isOpen, setOpen] = useState(props.isByHand);
  return (
    <li className={classes.root}>
      <Typography variant="body2">{sentence}</Typography>
      {isPointOfNoReturn && (
        <div className={`${classes.noReturn} ${tones.warn}`}>
          <ToneIcon tone="warn" className={classes.icon} />
          {t('repair.noReturn')}
        </div>
      )}
      <Collapsible
        show={t('repair.commands', { step: number })}
        hide={t('repair.hideCommands', { step: number })}
        isOpen={isOpen}
        onToggle={setOpen}
      >
        <CopyBlock
          title={t('repair.commands', { step: number })}
          text={commands}
          copyLabel={t('repair.copy', { step: number })}
        />
        <Typography className={classes.expects}>{expects}</Typography>
      </Collapsible>
    </li>
  );
}
