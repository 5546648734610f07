import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import classNames from 'classnames';
import { Collapsible } from '../../components/Collapsible';
import { CopyBlock } from '../../components/Copy';
import { EvidenceTable } from '../../components/EvidenceTable';
import { ToneIcon } from '../../components/ToneIcon';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { GuideLinks } from '../manual/GuideLinks';
import { isRemedyFor } from '../repair/model/remedies';
import { NextButtons, OfferButtons } from '../repair/OfferButtons';
import { AdviceEntryModel } from './model';

const useStyles = makeStyles(
  theme => ({
    root: {
      padding: theme.spacing(1.5, 0),
      borderTop: `1px solid ${theme.palette.divider}`,
      '&:first-child': { borderTop: 'none' },
    },
    title: {
      display: 'flex',
      gap: theme.spacing(1),
      fontSize: '0.9375rem',
      overflowWrap: 'anywhere',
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

/**
 * One recommendation with its risk and fix. The evidence and the patch expand
 * below it.
 */
export function AdviceEntry(props: { entry: AdviceEntryModel }) {
  const { tone, word, sentence, risk, remedy, where } = props.entry;
  const { evidence, patch, commands } = props.entry;
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  return (
    <li className={classes.root}>
      <Typography component="h4" className={classes.title}>
        <ToneIcon
          tone={tone}
          className={classNames(classes.icon, tones[tone])}
        />
        <span>
          <span className={classNames(classes.word, tones[tone])}>{word}.</span>{' '}
          {sentence}
        </span>
      </Typography>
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
        <dd>{props.entry.key}</dd>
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
      {(patch || commands) && (
        <Collapsible
          show={t(patch ? 'advice.showPatch' : 'advice.showCommands')}
          hide={t(patch ? 'advice.hidePatch' : 'advice.hideCommands')}
        >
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
        </Collapsible>
      )}
    </li>
  );
}
