import { makeStyles } from '@material-ui/core/styles';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useText } from '../../hooks/useText';
import { Section } from '../Section';
import { Unfold } from '../Unfold';
import { DrainOrder } from './DrainOrder';
import { Questions } from './Questions';

const useStyles = makeStyles(
  theme => ({ order: { marginTop: theme.spacing(1) } }),
  { name: 'StatefulAppsWhatIf' },
);

/** What a loss, a drain, another size or a roll-out would do; asked only when the reader asks. */
export function WhatIf({ view }: { view: AppView }) {
  const classes = useStyles();
  const t = useText();
  if (view.identities.length === 0) return null;
  return (
    <Section title={t('whatIf.title')} description={t('whatIf.description')}>
      <Questions view={view} />
      <div className={classes.order}>
        <Unfold show={t('whatIf.drain.show')} hide={t('whatIf.drain.hide')}>
          <DrainOrder view={view} />
        </Unfold>
      </div>
    </Section>
  );
}
