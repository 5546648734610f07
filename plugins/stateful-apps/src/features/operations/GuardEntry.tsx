import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import { Collapsible } from '../../components/Collapsible';
import { CopyBlock } from '../../components/Copy';
import { EvidenceTable } from '../../components/EvidenceTable';
import { ToneIcon } from '../../components/ToneIcon';
import { useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { GuideLinks } from '../manual/GuideLinks';
import { RepairModel } from './model/plan';
import { NextButtons } from './OfferButtons';

const useStyles = makeStyles(
  theme => ({
    root: {
      display: 'flex',
      gap: theme.spacing(1),
      padding: theme.spacing(0.5, 0),
    },
    icon: { fontSize: '1.25rem', flex: 'none' },
    text: { minWidth: 0, overflowWrap: 'anywhere' },
    title: { fontWeight: 600 },
  }),
  { name: 'StatefulAppsGuardEntry' },
);

/**
 * One precheck, with its outcome, evidence and a command to check it manually.
 */
export function GuardEntry(props: {
  guard: Omit<RepairModel['guards'][number], 'key'>;
}) {
  const { tone, title, word, sentence, command, evidence } = props.guard;
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  // A failed precheck can ask for its command, such as a confirmation.
  const isFailed = tone === 'bad';
  const label = t(isFailed ? 'repair.guardCommand' : 'repair.see');
  const block = command && (
    <CopyBlock title={label} text={command} copyLabel={label} />
  );
  return (
    <li className={classes.root}>
      <ToneIcon tone={tone} className={`${classes.icon} ${tones[tone]}`} />
      <div className={classes.text}>
        <Typography variant="body2">
          <span className={classes.title}>{title}</span>:{' '}
          <span className={tones[tone]}>{word}</span>.{' '}
          <GuideLinks text={sentence} />
        </Typography>
        <NextButtons requests={props.guard.next} />
        {isFailed && block}
        {(evidence.length > 0 || (block && !isFailed)) && (
          <Collapsible
            show={
              evidence.length > 0
                ? t('board.whyShow', { count: evidence.length })
                : t('repair.see')
            }
            hide={t('board.whyHide')}
          >
            {evidence.length > 0 && <EvidenceTable evidence={evidence} />}
            {!isFailed && block}
          </Collapsible>
        )}
      </div>
    </li>
  );
}
