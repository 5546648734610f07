import { makeStyles } from '@material-ui/core/styles';
import classNames from 'classnames';
import { ToneIcon } from '../../components/ToneIcon';
import { useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { lastKnown } from '../../model/appearance';
import { TEST_TONES, TestResult } from './testModel';

const useStyles = makeStyles(
  { icon: { fontSize: '1rem', marginRight: 4, verticalAlign: 'text-bottom' } },
  { name: 'StatefulAppsTestState' },
);

/** The result of a restore test, as a word with its icon. */
export function TestState(props: {
  result: TestResult;
  /** Whether the word follows "Restore test". */
  isLabeled?: boolean;
  isOutdated?: boolean;
  className?: string;
}) {
  const { result } = props;
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const current = {
    word: t(`restoreTests.state.${result}`),
    tone: TEST_TONES[result],
  };
  const { word, tone } = props.isOutdated ? lastKnown(current, t) : current;
  return (
    <span className={classNames(tones[tone], props.className)}>
      <ToneIcon tone={tone} className={classes.icon} />
      {props.isLabeled ? t('restoreTests.labeled', { state: word }) : word}
    </span>
  );
}
