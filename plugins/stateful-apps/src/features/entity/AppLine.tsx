import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { AppSummary, parseAppId } from '@stateful-apps/backstage-plugin-common';
import { appLink } from '@stateful-apps/backstage-plugin-common/internal';
import classNames from 'classnames';
import { ReactNode } from 'react';
import { ChangingText } from '../../components/ChangingText';
import { ReplicaSquares } from '../../components/ReplicaSquares';
import { ToneIcon } from '../../components/ToneIcon';
import { OUTDATED } from '../../components/useIsOutdated';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { appAppearance, lastKnown } from '../../model/appearance';
import { exactTimesIn, summarySentence } from '../../model/text';
import { ProtectionBrief } from '../fleet/ProtectionBrief';
import { TestState } from '../protection/TestState';

const useStyles = makeStyles(
  theme => ({
    root: {
      fontFamily: theme.typography.fontFamily,
      fontSize: '0.875rem',
      overflowWrap: 'anywhere',
      '& + &': {
        marginTop: theme.spacing(1.5),
        paddingTop: theme.spacing(1.5),
        borderTop: `1px solid ${theme.palette.divider}`,
      },
    },
    head: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'baseline',
      gap: theme.spacing(0, 1),
    },
    answers: {
      display: 'grid',
      gridTemplateColumns: 'repeat(auto-fit, minmax(200px, 1fr))',
      gap: theme.spacing(0.5, 2),
      margin: theme.spacing(0.5, 0),
    },
    icon: { fontSize: '1rem', marginRight: 4, verticalAlign: 'text-bottom' },
    strong: { fontWeight: 600 },
    where: { fontSize: '0.8125rem', color: toneColor('quiet', theme) },
    squares: { marginLeft: 'auto' },
  }),
  { name: 'StatefulAppsAppLine' },
);

/** One app on a card, with the two answers of its tab: does it work, and can its data be brought back? */
export function AppLine(props: {
  summary: AppSummary;
  /** The path of the entity's Stateful tab. Default: the app's own page. */
  tabPath?: string;
  isOutdated: boolean;
  /** Shown below the summary. */
  children?: ReactNode;
}) {
  const { summary, isOutdated } = props;
  const { protection } = summary;
  const test = protection?.state === 'protected' ? protection.test : undefined;
  const ref = parseAppId(summary.id);
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const look = appAppearance(summary, t);
  const { word, tone } = isOutdated ? lastKnown(look, t) : look;
  return (
    <div className={classes.root} style={isOutdated ? OUTDATED : undefined}>
      <div className={classes.head}>
        <Link
          className={classes.strong}
          to={appLink(ref, props.tabPath)}
          aria-label={t('board.subtitle', { ...ref })}
        >
          {ref.name}
        </Link>{' '}
        <span className={classes.where}>{t('fleet.location', { ...ref })}</span>
        <span className={classes.squares}>
          <ReplicaSquares
            identities={summary.identities}
            checked={summary.checked}
          />
        </span>
      </div>
      <div className={classes.answers}>
        <div>
          <div className={classNames(classes.strong, tones[tone])}>
            <ToneIcon tone={tone} className={classes.icon} />
            <ChangingText text={word} />
          </div>
          <div title={exactTimesIn(summary.sentence)}>
            <ChangingText text={summarySentence(summary, t)} />
          </div>
        </div>
        <div>
          <ProtectionBrief
            isLabeled
            protection={protection}
            isOutdated={isOutdated}
          />
          {test && (
            <TestState isLabeled result={test.state} isOutdated={isOutdated} />
          )}
        </div>
      </div>
      {props.children}
    </div>
  );
}
