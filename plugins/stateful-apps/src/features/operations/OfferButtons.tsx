import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import {
  AppRef,
  RepairKind,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import {
  operationOf,
  RequestOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useContext } from 'react';
import { useText } from '../../hooks/useText';
import { repairName } from './model/repairName';
import { RepairOffers } from './RepairMenu';
import { SnapshotButton } from './SnapshotButton';
import { useOpenRepair } from './useOpenRepair';

const useStyles = makeStyles(
  theme => ({
    root: {
      margin: theme.spacing(0.5, 1, 0.5, 0),
      textTransform: 'none',
      textAlign: 'left',
    },
  }),
  { name: 'StatefulAppsOfferButton' },
);

interface Look {
  /** Whether the operation is the answer to the app's status. */
  isUrgent?: boolean;
  /** Replaces the operation's name where its target is evident. */
  label?: string;
}

/** A button for each offered operation that matches. Each opens its plan, except that a snapshot starts at once. */
export function OfferButtons<K extends RepairKind>(
  props: Look & { of?: K; matches?: (request: RequestOf<K>) => boolean },
) {
  const { of, matches = () => true, ...look } = props;
  const { app, requests } = useContext(RepairOffers);
  if (!app) return null;
  return (
    <>
      {requests
        .filter(
          it => it.repair === (of ?? it.repair) && matches(it as RequestOf<K>),
        )
        .map(request => (
          <OfferButton
            key={JSON.stringify(request)}
            app={app}
            request={request}
            {...look}
          />
        ))}
    </>
  );
}

/** A button for each operation that a status, a refusal or a stopped run suggests. The first is the best. */
export function NextButtons(props: {
  requests?: RepairRequest[];
  labelOf?: (request: RepairRequest) => string | undefined;
}) {
  const { requests = [], labelOf } = props;
  const { app } = useContext(RepairOffers);
  const t = useText();
  if (!app) return null;
  return (
    <>
      {requests.map((request, index) => {
        const isFinish =
          'settings' in request && Object.keys(request.settings).length === 0;
        return (
          <OfferButton
            key={JSON.stringify(request)}
            app={app}
            request={request}
            isUrgent={index === 0}
            name={isFinish ? t('diagnosis.finish') : labelOf?.(request)}
          />
        );
      })}
    </>
  );
}

function OfferButton(
  props: Look & { app: AppRef; request: RepairRequest; name?: string },
) {
  const { app, request, isUrgent, label } = props;
  const classes = useStyles();
  const t = useText();
  const { show } = useOpenRepair(app);
  const { snapshots } = useContext(RepairOffers);
  const name = props.name ?? repairName(request, app, t, snapshots);
  const look = {
    color: 'primary',
    variant: isUrgent ? 'contained' : 'outlined',
    size: isUrgent ? 'medium' : 'small',
    className: classes.root,
  } as const;
  if (operationOf(request).startsAtOnce) {
    return <SnapshotButton {...look} app={app} request={request} />;
  }
  return (
    <Button
      {...look}
      // Voice control finds a button by its visible text.
      aria-label={label && (name.includes(label) ? name : `${label}: ${name}`)}
      onClick={() => show({ request })}
    >
      {t('repair.opens', { what: label ?? name })}
    </Button>
  );
}
