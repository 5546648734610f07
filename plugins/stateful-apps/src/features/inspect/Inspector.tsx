import Drawer from '@material-ui/core/Drawer';
import IconButton from '@material-ui/core/IconButton';
import Tab from '@material-ui/core/Tab';
import Tabs from '@material-ui/core/Tabs';
import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import CloseIcon from '@material-ui/icons/Close';
import { useApiHolder } from '@backstage/core-plugin-api';
import { kubernetesApiRef } from '@backstage/plugin-kubernetes-react';
import Alert from '@material-ui/lab/Alert';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { useText } from '../../hooks/useText';
import { BoardModel, IdentityModel } from '../board/model/board';
import { Inspected } from '../board/InspectButtons';
import { IdentityEvents } from '../../components/inspect/IdentityEvents';
import { IdentityYaml } from '../../components/inspect/IdentityYaml';
import { ReplicaDetails } from '../board/ReplicaDetails';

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
        <Tab value="details" label={t('board.inspect.details')} />
        <Tab
          value="yaml"
          label={t('board.inspect.yaml')}
          disabled={!identity.hasPod}
        />
        <Tab value="events" label={t('board.inspect.events')} />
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
