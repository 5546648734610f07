import { Progress } from '@backstage/core-components';
import {
  EventsContent,
  EventsContentProps,
} from '@backstage/plugin-kubernetes-react';
import Typography from '@material-ui/core/Typography';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { useKubernetesRead } from '../../features/inspect/useKubernetesRead';
import { useText } from '../../hooks/useText';
import { IdentityModel } from '../../features/board/model/board';
import { eventsModel } from '../../features/inspect/model';
import { InspectFailed } from './InspectFailed';

/** The events of an identity's pod, also of one that is gone. */
export function IdentityEvents(props: {
  app: AppRef;
  identity: Pick<IdentityModel, 'name' | 'hasPod'>;
}) {
  const { app, identity } = props;
  const { name, hasPod } = identity;
  const t = useText();
  const { value, error } = useKubernetesRead<{
    items: EventsContentProps['events'];
  }>(
    app.cluster,
    `/api/v1/namespaces/${app.namespace}/events?fieldSelector=involvedObject.name=${name}`,
  );

  if (error) {
    return (
      <InspectFailed app={app} what="events" podName={name} error={error} />
    );
  }
  if (!value) return <Progress />;
  return (
    <>
      {!hasPod && (
        <Typography variant="body2" paragraph>
          {t('board.inspect.noPod', { pod: name })}
        </Typography>
      )}
      <EventsContent events={eventsModel(value.items)} />
    </>
  );
}
