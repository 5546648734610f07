import { makeStyles } from '@material-ui/core/styles';
import { AppRef, Protection } from '@stateful-apps/backstage-plugin-common';
import classNames from 'classnames';
import { Age } from '../../components/Age';
import { ToneIcon } from '../../components/ToneIcon';
import { useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import {
  NOT_PROTECTED,
  protectionAppearance,
  splitReason,
} from '../../model/protectionAnswer';
import { visibleSentence } from '../../model/text';
import { SetSchedule } from '../backups/SetSchedule';

const useStyles = makeStyles(
  {
    word: { fontSize: '0.875rem', fontWeight: 600 },
    icon: { fontSize: '1rem', marginRight: 4, verticalAlign: 'text-bottom' },
    // The button wraps if it must, because an ellipsis would hide all of it.
    head: {
      display: 'flex',
      flexWrap: 'wrap',
      columnGap: 4,
      '& button': {
        display: 'flex',
        margin: 0,
        padding: '0 2px',
        lineHeight: '20px',
      },
    },
  },
  { name: 'StatefulAppsProtectionBrief' },
);

/** Whether an app's data can be brought back, in two lines: the state, and the newest copy's age or the problem. */
export function ProtectionBrief(props: {
  protection?: Protection;
  /** The app whose schedule a button sets, if that would help. */
  app?: AppRef;
  /** Whether the state names its subject, because no column's header does. */
  isLabeled?: boolean;
  isOutdated?: boolean;
}) {
  const { protection, app } = props;
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  if (!protection) return null;
  const { state, newestAt, isSchedulable } = protection;
  const { word, tone } = protectionAppearance(protection, t, props);
  const reason = visibleSentence(protection.reason);
  const own = protection.schedule?.tool ? undefined : protection.schedule;
  // A schedule is no remedy for lost data or a damaged copy.
  const hasButton =
    (own ?? isSchedulable) &&
    NOT_PROTECTED.includes(state) &&
    !['DataLost', 'DataUnconfirmed', 'TestFailed'].includes(
      protection.code ?? '',
    );
  const mayHaveSchedule =
    state !== 'unprotected' && Boolean(newestAt) && !protection.schedule;
  return (
    <>
      <div className={classes.head}>
        <span className={classNames(classes.word, tones[tone])}>
          <ToneIcon tone={tone} className={classes.icon} />
          {word}
        </span>{' '}
        {app && hasButton && (
          <SetSchedule
            app={app}
            present={own?.text}
            isChange={Boolean(own) || mayHaveSchedule}
          />
        )}
      </div>
      <div className={tones.quiet} title={reason}>
        {state === 'protected' && newestAt ? (
          <>
            {t('fleet.saved')} <Age ago instant={newestAt} />
          </>
        ) : (
          splitReason(reason)[0]
        )}
      </div>
    </>
  );
}
