import Typography from '@material-ui/core/Typography';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useDrainOrder } from '../../hooks/useDrainOrder';
import { useText } from '../../hooks/useText';
import { drainRows } from '../../viewModel/drainRows';
import { formatTime } from '../../viewModel/formatTime';
import { visibleSentence } from '../../viewModel/visibleSentence';
import { AsyncContent } from '../../components/AsyncContent';
import { SmallTable } from '../../components/SmallTable';

/** In which order to drain all nodes, for an upgrade of theirs. */
export function DrainOrder({ view }: { view: AppView }) {
  const t = useText();
  return (
    <AsyncContent answer={useDrainOrder(view)} of="whatIf">
      {order => (
        <>
          <Typography variant="body2">
            {visibleSentence(order.sentence)}
          </Typography>
          <Typography variant="body2" color="textSecondary">
            {t('whatIf.asOf', { time: formatTime(order.asOf) })}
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
