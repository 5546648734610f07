import { useApi } from '@backstage/core-plugin-api';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import TextField from '@material-ui/core/TextField';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import {
  AppRef,
  RepairPlanView,
  RepairRequest,
  UnconfirmedHost,
} from '@stateful-apps/backstage-plugin-common';
import { FormEvent, useId, useState } from 'react';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { statefulAppsApiRef } from '../../api';
import { errorMessage } from '../../api/errors';
import { useText } from '../../hooks/useText';
import { visibleSentence, visibleText } from '../../model/text';

const useStyles = makeStyles(
  theme => ({
    root: {
      display: 'grid',
      gap: theme.spacing(1.5),
      marginBottom: theme.spacing(2),
      overflowWrap: 'anywhere',
    },
    title: { fontWeight: 600 },
    host: { maxWidth: '40rem' },
    actions: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      gap: theme.spacing(1, 2),
    },
  }),
  { name: 'StatefulAppsHostsForm' },
);

interface Props {
  app: AppRef;
  request: RepairRequest;
  plan: Pick<RepairPlanView, 'guards' | 'cannotConfirm'>;
  onConfirmed: () => void;
}

/** The hosts that a plan needs confirmed off. An administrator confirms each by typing its name. */
export function HostsForm(props: Props) {
  const hosts = props.plan.guards.flatMap(it => it.hosts ?? []);
  if (hosts.length === 0) return null;
  // What was typed must not carry over to another outage.
  return <Form key={hosts.map(it => it.id).join()} {...props} hosts={hosts} />;
}

function Form(props: Props & { hosts: UnconfirmedHost[] }) {
  const { app, request, hosts, onConfirmed } = props;
  const { cannotConfirm } = props.plan;
  const api = useApi(statefulAppsApiRef);
  const classes = useStyles();
  const t = useText();
  const id = useId();
  const [typed, setTyped] = useState(new Map<string, string>());
  // A deleted node has one entry for each of its pods.
  const nodes = [...new Map(hosts.map(it => [it.node, it])).values()];
  const named = hosts.filter(
    ({ node }) => typed.get(node)?.trim().toLowerCase() === node,
  );
  const [{ error, loading, value: isConfirmed }, confirm] =
    useAsyncFn(async () => {
      await api.confirmHosts?.(app, {
        request,
        hosts: named.map(it => it.id),
        names: named.map(it => it.node),
      });
      onConfirmed();
      return true;
    }, [api, app, request, named, onConfirmed]);
  const canConfirm = !cannotConfirm && api.confirmHosts !== undefined;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    confirm();
  };
  return (
    <form className={classes.root} aria-labelledby={id} onSubmit={submit}>
      <Typography
        id={id}
        component="h3"
        variant="subtitle1"
        className={classes.title}
      >
        {t('repair.hosts.title')}
      </Typography>
      <Alert severity="error" role="note">
        {t('repair.hosts.warning')}
      </Alert>
      {nodes.map(({ node, providerId }) => (
        <div key={node} className={classes.host}>
          <Typography variant="body2">
            <span className={classes.title}>{visibleText(node)}</span>:{' '}
            {providerId
              ? visibleText(providerId)
              : t('repair.hosts.noProviderId')}
          </Typography>
          {canConfirm && (
            <TextField
              id={`${id}-${node}`}
              fullWidth
              margin="dense"
              variant="outlined"
              autoComplete="off"
              label={t('repair.hosts.name', { node })}
              value={typed.get(node) ?? ''}
              onChange={({ target }) =>
                setTyped(new Map(typed).set(node, target.value))
              }
            />
          )}
        </div>
      ))}
      {cannotConfirm && (
        <Alert severity="info">{visibleSentence(cannotConfirm)}</Alert>
      )}
      {error && (
        <Alert severity="error">{visibleSentence(errorMessage(error))}</Alert>
      )}
      {canConfirm && (
        <div className={classes.actions}>
          <Button
            type="submit"
            variant="contained"
            color="primary"
            disabled={named.length === 0 || loading || isConfirmed}
          >
            {t('repair.hosts.confirm')}
          </Button>
          <Typography variant="body2" role="status">
            {t(isConfirmed ? 'repair.hosts.confirmed' : 'repair.hosts.effect')}
          </Typography>
        </div>
      )}
    </form>
  );
}
