import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { AsyncContent } from '../../components/AsyncContent';
import { Collapsible } from '../../components/Collapsible';
import { Section } from '../../components/Section';
import { SmallTable } from '../../components/SmallTable';
import { Sentence } from '../../components/Time';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';
import { drainRows } from './model';
import { RecoveryCheck } from './RecoveryCheck';
import { ScenarioForm } from './ScenarioForm';
import { useDrainOrder } from './useForecast';

/**
 * The order in which to drain the app's nodes, for example for a node upgrade.
 */
function DrainOrder({ view }: { view: AppView }) {
  const t = useText();
  return (
    <AsyncContent answer={useDrainOrder(view)} of="whatIf">
      {order => (
        <>
          <Typography variant="body2">
            {visibleSentence(order.sentence)}
          </Typography>
          <Typography variant="body2" color="textSecondary">
            <Sentence text={t('whatIf.asOf', { time: order.asOf })} />
          </Typography>
          {order.nodes.length > 0 && (
            <SmallTable
              label={t('whatIf.drain.title')}
              columns={[
                t('whatIf.step'),
                t('whatIf.drain.node'),
                t('whatIf.drain.pods'),
                t('whatIf.drain.then'),
              ]}
              rows={drainRows(order, t)}
            />
          )}
          {order.otherNodes ? (
            <Typography variant="body2">
              {t('whatIf.drain.others', { count: order.otherNodes })}
            </Typography>
          ) : null}
        </>
      )}
    </AsyncContent>
  );
}

const useStyles = makeStyles(
  theme => ({ order: { marginTop: theme.spacing(1) } }),
  { name: 'StatefulAppsWhatIf' },
);

/**
 * Forecasts a failure, drain, scale or rollout. No forecast is requested until
 * the user submits the form.
 */
export function WhatIf({ view }: { view: AppView }) {
  const classes = useStyles();
  const t = useText();
  if (view.identities.length === 0) return null;
  return (
    <>
      {' '}
      <Section title={t('whatIf.title')} isTitleHidden>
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
      <RecoveryCheck view={view} />
    </>
  );
}
