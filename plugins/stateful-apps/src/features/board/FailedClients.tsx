import Alert from '@material-ui/lab/Alert';
import { MemberView } from '@stateful-apps/backstage-plugin-common';
import { useText } from '../../hooks/useText';

/** Failed client agents, which do not change the app's state. An agent that left was stopped on purpose. */
export function FailedClients(props: { members: MemberView[] }) {
  const t = useText();
  const clients = props.members.filter(
    ({ role, gossip }) => role === 'client' && gossip !== 'left',
  );
  const failed = clients.filter(({ gossip }) => gossip === 'failed').length;
  if (failed === 0) return null;
  return (
    <Alert severity="warning" role="status" square>
      {t('overview.failedClients', {
        count: failed,
        total: String(clients.length),
      })}
    </Alert>
  );
}
