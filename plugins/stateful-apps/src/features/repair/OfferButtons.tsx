import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import { AppRef, RepairRequest } from '@stateful-apps/backstage-plugin-common';
import { useContext } from 'react';
import { useText } from '../../hooks/useText';
import { repairName } from './model/repairName';
import { RepairOffers } from './RepairMenu';
import { useOpenRepair } from './useOpenRepair';

const useStyles = makeStyles(
  theme => ({
    root: {
      margin: theme.spacing(0.5, 1.5, 0.5, 0),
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

/** A button for each offered operation that matches. Each opens its plan. */
export function OfferButtons(
  props: Look & { matches: (request: RepairRequest) => boolean },
) {
  const { matches, ...look } = props;
  const { app, requests } = useContext(RepairOffers);
  if (!app) return null;
  return (
    <>
      {requests.filter(matches).map(request => (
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

function OfferButton(props: Look & { app: AppRef; request: RepairRequest }) {
  const { app, request, isUrgent, label } = props;
  const classes = useStyles();
  const t = useText();
  const { show } = useOpenRepair(app);
  const name = repairName(request, app, t);
  return (
    <Button
      color="primary"
      variant={isUrgent ? 'contained' : 'outlined'}
      size={isUrgent ? 'medium' : 'small'}
      className={classes.root}
      aria-label={label && name}
      onClick={() => show({ request })}
    >
      {t('repair.opens', { what: label ?? name })}
    </Button>
  );
}
