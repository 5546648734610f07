import { makeStyles } from '@material-ui/core/styles';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useText } from '../../hooks/useText';
import { Section } from '../Section';
import { Collapsible } from '../Collapsible';
import { DrainOrder } from '../../features/forecast/WhatIf';
import { ScenarioForm } from './Questions';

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
      <ScenarioForm view={view} />
      <div className={classes.order}>
        <Collapsible
          show={t('whatIf.drain.show')}
          hide={t('whatIf.drain.hide')}
        >
          <DrainOrder view={view} />
        </Collapsible>
      </div>
    </Section>
  );
}
