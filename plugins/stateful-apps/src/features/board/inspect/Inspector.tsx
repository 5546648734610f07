import { Progress } from '@backstage/core-components';
import { useApiHolder } from '@backstage/core-plugin-api';
import {
  EventsContent,
  EventsContentProps,
  kubernetesApiRef,
  ManifestYaml,
} from '@backstage/plugin-kubernetes-react';
import Drawer from '@material-ui/core/Drawer';
import IconButton from '@material-ui/core/IconButton';
import { makeStyles } from '@material-ui/core/styles';
import Tab from '@material-ui/core/Tab';
import Tabs from '@material-ui/core/Tabs';
import Typography from '@material-ui/core/Typography';
import CloseIcon from '@material-ui/icons/Close';
import Alert from '@material-ui/lab/Alert';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { useSnippetStyles } from '../../../components/Copy';
import { useText } from '../../../hooks/useText';
import { visibleText } from '../../../model/text';
import { Inspected } from '../InspectButtons';
import { BoardModel, IdentityModel } from '../model/board';
import { ReplicaDetails } from '../ReplicaDetails';
import { eventsModel } from './model';
import { useKubernetesRead } from './useKubernetesRead';

/** The error for a pod's YAML or events, with the required permissions. */
function InspectFailed(props: {
  app: AppRef;
  what: Inspected;
  podName: string;
  error: Error;
}) {
  const { app, what, podName, error } = props;
  const t = useText();
  return (
    <Alert severity="error">
      {t('board.inspect.failed', {
        what: t(`board.inspect.${what}`),
        name: `${app.namespace}/${podName}`,
        cluster: app.cluster,
        message: visibleText(error.message),
      })}
    </Alert>
  );
}

/** The events of a replica's pod, even if the pod was deleted. */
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

/** The manifest of a pod, read when it is opened. */
function IdentityYaml(props: { app: AppRef; podName: string }) {
  const { app, podName } = props;
  const classes = useSnippetStyles();
  const { value, error } = useKubernetesRead(
    app.cluster,
    `/api/v1/namespaces/${app.namespace}/pods/${podName}`,
  );

  if (error) {
    return (
      <InspectFailed app={app} what="yaml" podName={podName} error={error} />
    );
  }
  if (!value) return <Progress />;
  return (
    <div className={classes.snippet}>
      <ManifestYaml object={value} />
    </div>
  );
}

const useStyles = makeStyles(
  theme => ({
    paper: { width: 'min(860px, 92vw)', padding: theme.spacing(2.5) },
    head: { display: 'flex', justifyContent: 'space-between' },
    tabs: { flex: 'none', marginBottom: theme.spacing(2) },
  }),
  { name: 'StatefulAppsInspector' },
);

/** The drawer of one replica: all its facts, and its pod's YAML and events from the Kubernetes plugin. */
export function Inspector(props: {
  app: AppRef;
  identity: IdentityModel;
  aspects: BoardModel['aspects'];
  asOf: string;
  tabs: readonly Inspected[];
  inspection: Inspected;
  onChange: (inspection: Inspected) => void;
  onClose: () => void;
}) {
  const { app, identity, inspection, onChange, onClose } = props;
  const classes = useStyles();
  const t = useText();
  const isInstalled = useApiHolder().get(kubernetesApiRef) !== undefined;
  return (
    <Drawer
      open
      anchor="right"
      onClose={onClose}
      classes={{ paper: classes.paper }}
      PaperProps={{ role: 'dialog', 'aria-label': identity.name }}
    >
      <div className={classes.head}>
        <div>
          <Typography variant="h5" component="h2">
            {identity.name}
          </Typography>
          <Typography variant="body2">
            {t('board.subtitle', { ...app, name: identity.name })}
          </Typography>
        </div>
        <IconButton aria-label={t('board.inspect.close')} onClick={onClose}>
          <CloseIcon />
        </IconButton>
      </div>
      <Tabs
        className={classes.tabs}
        value={inspection}
        onChange={(_event, value) => onChange(value)}
        indicatorColor="primary"
      >
        {props.tabs.map(tab => (
          <Tab
            key={tab}
            value={tab}
            label={t(`board.inspect.${tab}`)}
            disabled={tab === 'yaml' && !identity.hasPod}
          />
        ))}
      </Tabs>
      {inspection === 'details' && (
        <ReplicaDetails
          identity={identity}
          aspects={props.aspects}
          asOf={props.asOf}
        />
      )}
      {!isInstalled && inspection !== 'details' && (
        <Alert severity="info">{t('board.inspect.notInstalled')}</Alert>
      )}
      {isInstalled && inspection === 'yaml' && (
        <IdentityYaml app={app} podName={identity.name} />
      )}
      {isInstalled && inspection === 'events' && (
        <IdentityEvents app={app} identity={identity} />
      )}
    </Drawer>
  );
}
