import ButtonBase from '@material-ui/core/ButtonBase';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import ExpandLessIcon from '@material-ui/icons/ExpandLess';
import ExpandMoreIcon from '@material-ui/icons/ExpandMore';
import { ANNOTATION_DISMISSED_RECOMMENDATIONS } from '@stateful-apps/backstage-plugin-common';
import { isRemedyFor } from '@stateful-apps/backstage-plugin-common/internal';
import classNames from 'classnames';
import { useState } from 'react';
import { Collapsible } from '../../components/Collapsible';
import { CopyBlock } from '../../components/Copy';
import { EvidenceTable } from '../../components/EvidenceTable';
import { ToneIcon } from '../../components/ToneIcon';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { GuideLinks } from '../manual/GuideLinks';
import { NextButtons, OfferButtons } from '../operations/OfferButtons';
import { AdviceEntryModel } from './model';

const useStyles = makeStyles(
  theme => ({
    root: {
      padding: theme.spacing(1, 0),
      borderTop: `1px solid ${theme.palette.divider}`,
      '&:first-child': { borderTop: 'none' },
    },
    title: {
      display: 'flex',
      gap: theme.spacing(1),
      alignItems: 'flex-start',
      minHeight: 24,
      font: 'inherit',
      textAlign: 'left',
      fontSize: '0.9375rem',
      overflowWrap: 'anywhere',
      '&:focus-visible': { outline: `2px solid ${theme.palette.primary.main}` },
    },
    icon: { fontSize: '1.25rem', flex: 'none', marginTop: 2 },
    word: { fontWeight: 700 },
    facts: {
      display: 'grid',
      gridTemplateColumns: 'max-content 1fr',
      gap: theme.spacing(0.5, 2),
      margin: theme.spacing(0.5, 0),
      fontSize: '0.8125rem',
      '& dt': { color: toneColor('quiet', theme) },
      '& dd': { margin: 0, maxWidth: 760, overflowWrap: 'anywhere' },
      [theme.breakpoints.down('xs')]: { gridTemplateColumns: '1fr' },
    },
    note: { fontSize: '0.8125rem' },
  }),
  { name: 'StatefulAppsAdviceEntry' },
);

/** One recommendation, folded to its headline. A high risk is never folded. */
export function AdviceEntry({ entry }: { entry: AdviceEntryModel }) {
  const { tone, word, sentence, risk } = entry;
  const classes = useStyles();
  const tones = useToneStyles();
  const [isOpen, setOpen] = useState(false);
  const Arrow = isOpen ? ExpandLessIcon : ExpandMoreIcon;
  return (
    <li className={classes.root}>
      <Typography component="h4">
        <ButtonBase
          disableRipple
          className={classes.title}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          <ToneIcon
            tone={tone}
            className={classNames(classes.icon, tones[tone])}
          />
          <span>
            <span className={classNames(classes.word, tones[tone])}>
              {word}.
            </span>{' '}
            {sentence}
          </span>
          <Arrow className={classes.icon} />
        </ButtonBase>
      </Typography>
      {!isOpen && tone === 'bad' && (
        <Typography className={classes.note}>{risk}</Typography>
      )}
      {isOpen && <Details entry={entry} />}
    </li>
  );
}

function Details(props: { entry: AdviceEntryModel }) {
  const { sentence, risk, remedy, where, evidence, patch, commands } =
    props.entry;
  const classes = useStyles();
  const t = useText();
  const annotation = ANNOTATION_DISMISSED_RECOMMENDATIONS;
  return (
    <>
      <dl className={classes.facts}>
        <dt>{t('advice.risk')}</dt>
        <dd>{risk}</dd>
        <dt>{t('advice.remedy')}</dt>
        <dd>
          <GuideLinks text={remedy} />
        </dd>
        <dt>{t('advice.where')}</dt>
        <dd>{where}</dd>
        <dt>{t('advice.code')}</dt>
        <dd>
          {props.entry.key}
          <div>{t('advice.howToDismiss', { annotation })}</div>
        </dd>
      </dl>
      <NextButtons requests={props.entry.requests} />
      <OfferButtons matches={it => isRemedyFor(props.entry.key, it)} />
      <div>
        <Collapsible
          show={t('board.whyShow', { count: evidence.length })}
          hide={t('board.whyHide')}
        >
          <EvidenceTable evidence={evidence} />
        </Collapsible>
      </div>
      {patch && (
        <>
          <CopyBlock
            title={`${t('advice.patch')} · ${patch.hint}`}
            text={patch.yaml}
            copyLabel={t('advice.copyPatch', { sentence })}
          />
          {patch.remakes && (
            <Typography className={classes.note}>
              {t('advice.remakes')}
            </Typography>
          )}
        </>
      )}
      {commands && (
        <CopyBlock
          title={t('advice.commands')}
          text={commands}
          copyLabel={t('advice.copyCommands', { sentence })}
        />
      )}
    </>
  );
}
