import { Link } from '@backstage/core-components';
import Box from '@material-ui/core/Box';
import { makeStyles } from '@material-ui/core/styles';
import {
  AppView,
  BackupsView,
  LOSS_KINDS,
  Protection,
} from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { Section } from '../../components/Section';
import { TextButton } from '../../components/TextButton';
import { useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { visibleSentence, visibleText } from '../../model/text';
import { SetSchedule } from '../backups/SetSchedule';
import { GuideLinks } from '../manual/GuideLinks';
import { useManualLink } from '../manual/ReasonLink';
import { basesOf, otherFailures, placeReason } from './answerModel';
import { NextRun } from './NextRun';
import { describeSchedule } from './scheduleModel';
import { SurvivalTable } from './SurvivalTable';
import { TestLine } from './TestLine';
import { TestResults } from './TestResults';

const useStyles = makeStyles(
  theme => ({
    columns: {
      display: 'flex',
      flexWrap: 'wrap',
      overflow: 'hidden',
      fontSize: '0.875rem',
      lineHeight: 1.5,
      overflowWrap: 'anywhere',
      '& > section': {
        flex: '1 1 260px',
        padding: theme.spacing(1.5, 2, 1),
        borderTop: 0,
        // The divider is on the left, or on top if the row wraps. The root clips the other one.
        boxShadow: `-1px -1px 0 ${theme.palette.divider}`,
      },
    },
    opened: {
      padding: theme.spacing(1, 2),
      fontSize: '0.875rem',
      borderTop: `1px solid ${theme.palette.divider}`,
    },
  }),
  { name: 'StatefulAppsProtectionSummary' },
);

interface Props {
  view: AppView;
  protection: Protection;
  backups?: BackupsView;
}

function Schedule({ view, protection, backups }: Props) {
  const { schedule, isSchedulable, state, test } = protection;
  const tones = useToneStyles();
  const t = useText();
  const own = schedule?.tool ? undefined : schedule;
  const source = own && backups?.schedule?.source;
  return (
    <Section title={t('protection.schedule.title')}>
      {schedule ? (
        <>
          <div title={visibleText(schedule.text)}>
            {describeSchedule(schedule, t)}
            {schedule.tool && ` (${visibleText(schedule.tool)})`}
          </div>
          <NextRun {...schedule} />
        </>
      ) : (
        <div>{t('protection.schedule.none')}</div>
      )}
      <div className={tones.quiet}>
        <GuideLinks text={visibleSentence(placeReason(view).below)} />{' '}
        {source && t(`protection.schedule.${source}`)}
      </div>
      {[...new Set(otherFailures(protection).map(it => it.reason))].map(it => (
        <div key={it} className={tones.bad}>
          {visibleSentence(it ?? '')}
        </div>
      ))}
      {(own ?? isSchedulable) && state !== 'no-data' && (
        <SetSchedule
          isChange
          app={{ ...view.ref, source: view.set.source }}
          present={own?.text}
          tests={{ schedule: test?.schedule }}
        />
      )}
    </Section>
  );
}

/** Each loss that is not survived, with its fix. */
function Losses({ survives, code }: Protection) {
  const t = useText();
  if (!survives && (code === 'DataLost' || code === 'DataUnconfirmed'))
    return <div>{t('protection.losses.duringLoss')}</div>;
  if (!survives) return <div>{t('protection.losses.noCopy')}</div>;
  const lost = LOSS_KINDS.filter(loss => survives[loss] !== 'yes');
  if (lost.length === 0) return <div>{t('protection.losses.none')}</div>;
  return (
    <>
      {lost.map(loss => (
        <div key={loss}>
          <b>{t(`protection.loss.${loss}`)}:</b>{' '}
          {t(`protection.losses.${survives[loss] === 'no' ? loss : 'unknown'}`)}
        </div>
      ))}
    </>
  );
}

/** The schedule, the restore tests and the losses, side by side. Their tables open below them. */
export function ProtectionSummary(props: Props) {
  const { view, protection } = props;
  const { test, volumes } = protection;
  const classes = useStyles();
  const t = useText();
  const tones = useToneStyles();
  const linkTo = useManualLink();
  const [opened, setOpened] = useState<'results' | 'answers'>();
  const toggle = (table: typeof opened, show: string, hide: string) => (
    <TextButton
      aria-expanded={opened === table}
      onClick={() => setOpened(opened === table ? undefined : table)}
    >
      {opened === table ? hide : show}
    </TextButton>
  );
  return (
    <>
      <div className={classes.columns}>
        <Schedule {...props} />
        {test && (
          <Section title={t('protection.points.test')}>
            <TestLine app={view.ref} status={test} said={protection.reason}>
              {toggle(
                'results',
                t('restoreTests.results.show'),
                t('restoreTests.results.hide'),
              )}
            </TestLine>
          </Section>
        )}
        <Section title={t('protection.losses.title')}>
          <Losses {...protection} />
          {basesOf(protection).map(basis => (
            <div key={basis} className={tones.quiet}>
              {t(`protection.basisHelp.${basis}`)}
            </div>
          ))}
          <Box display="flex" alignItems="baseline" gridGap={16}>
            {volumes &&
              toggle(
                'answers',
                t('protection.losses.show'),
                t('protection.losses.hide'),
              )}
            <Link
              to={`${linkTo('protection')}#which-losses-a-copy-survives`}
              style={{ fontSize: '0.8125rem' }}
            >
              {t('protection.losses.manual')}
            </Link>
          </Box>
        </Section>
      </div>
      {opened === 'results' && test && (
        <div className={classes.opened}>
          <TestResults app={view.ref} status={test} />
        </div>
      )}
      {opened === 'answers' && volumes && (
        <div className={classes.opened}>
          <SurvivalTable protection={protection} />
        </div>
      )}
    </>
  );
}
