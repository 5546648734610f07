import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import {
  AppView,
  LOSS_KINDS,
  Protection,
} from '@stateful-apps/backstage-plugin-common';
import classNames from 'classnames';
import { Age } from '../../components/Age';
import { ToneIcon } from '../../components/ToneIcon';
import { useAnswerStyles } from '../../components/useAnswerStyles';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import {
  formatInterval,
  protectionAppearance,
} from '../../model/protectionAnswer';
import { visibleSentence } from '../../model/text';
import { SetSchedule } from '../backups/SetSchedule';
import { GuideLinks } from '../manual/GuideLinks';
import { basesOf, needsSchedule, placeReason, warningsOf } from './answerModel';
import { TestState } from './TestState';

const MARKS = { yes: '✓', no: '✕', unknown: '?' };

const useStyles = makeStyles(
  theme => ({
    chip: {
      padding: '0 7px',
      border: `1px solid ${theme.palette.divider}`,
      borderRadius: 10,
      fontSize: '0.75rem',
      whiteSpace: 'nowrap',
    },
    yes: { color: toneColor('good', theme), borderColor: 'currentColor' },
    unknown: { borderStyle: 'dashed', borderColor: 'currentColor' },
    no: {},
    line: { gap: theme.spacing(0.5), marginTop: 3 },
  }),
  { name: 'StatefulAppsSurvival' },
);

/** The worst answer for each loss. A No is grey, because the state warns if that loss must be survived. */
function Survival(props: { protection: Protection; isOutdated: boolean }) {
  const { survives } = props.protection;
  const shared = useAnswerStyles();
  const classes = useStyles();
  const t = useText();
  if (!survives) return null;
  return (
    <div className={classNames(shared.line, classes.line)}>
      {t('protection.survives.label')}
      {LOSS_KINDS.map(loss => (
        <span
          key={loss}
          className={classNames(
            classes.chip,
            !props.isOutdated && classes[survives[loss]],
          )}
        >
          <span aria-hidden>{MARKS[survives[loss]]} </span>
          {t(`protection.loss.${loss}`)}
          <Typography variant="srOnly">
            : {t(`protection.survives.${survives[loss]}`)}.
          </Typography>
        </span>
      ))}
      {basesOf(props.protection).map(basis => (
        <span key={basis} title={t(`protection.basisHelp.${basis}`)}>
          ({t(`protection.basis.${basis}`)})
        </span>
      ))}
    </div>
  );
}

/** The answer to "can I get the data back?". Its height does not depend on the number of PVCs. */
export function ProtectionAnswer(props: {
  view: AppView;
  isOutdated: boolean;
  /** The URL of the Protection sub-tab. */
  details: string;
}) {
  const { view, isOutdated } = props;
  const classes = useAnswerStyles();
  const tones = useToneStyles();
  const t = useText();
  const { protection = { state: 'unknown', reason: '' } } = view;
  const { state, newestAt, schedule, test } = protection;
  const { word, tone } = protectionAppearance(protection, t, {
    isOutdated,
    isLabeled: true,
  });
  const { above } = placeReason(view);
  const isProtected = state === 'protected';
  const saved = newestAt && <Age ago instant={newestAt} />;
  return (
    <section className={classes.answer} aria-label={t('app.canRestore')}>
      <ToneIcon tone={tone} className={classNames(classes.icon, tones[tone])} />
      <div className={classes.text}>
        <div className={classes.top}>
          <span className={classNames(classes.word, tones[tone])}>{word}</span>
          {/* Another tool's copy has no test, and must not look tested. */}
          {(test || (newestAt && state !== 'no-data')) && (
            <span className={classes.line}>
              <TestState
                isLabeled
                result={test?.state ?? 'never'}
                isOutdated={isOutdated}
              />
              {test?.state !== 'never' && test?.testedAt && (
                <Age ago instant={test.testedAt} />
              )}
            </span>
          )}
        </div>
        <p className={classes.sentence}>
          <GuideLinks text={visibleSentence(above)} />
          {isProtected && saved && (
            <>
              {t('protection.saved')} {saved}.{' '}
            </>
          )}
          {isProtected &&
            schedule &&
            t('protection.atMost', {
              interval: formatInterval(schedule.intervalSeconds, t),
            })}
        </p>
        {!isProtected && saved && (
          <div className={classes.line}>
            {t('protection.newest')} {saved}
          </div>
        )}
        {/* A copy that failed its test, or lacks lost data, is not known to survive anything. */}
        {state !== 'failing' && (
          <Survival protection={protection} isOutdated={isOutdated} />
        )}
        {warningsOf(view, t).map(text => (
          <div key={text} className={classes.line}>
            <Link to={props.details} underline="always" className={tones.warn}>
              {text}
            </Link>
          </div>
        ))}
        <SetSchedule
          app={{ ...view.ref, source: view.set.source }}
          isChange={state !== 'unprotected' && !schedule}
          isHidden={!needsSchedule(protection)}
        />
      </div>
    </section>
  );
}
