import Alert from '@material-ui/lab/Alert';
import { makeStyles } from '@material-ui/core/styles';
import { ClusterStatusView } from '@stateful-apps/backstage-plugin-common';
import { ListProblems } from '../../components/ListProblems';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { noticesModel } from '../app/model';

const useStyles = makeStyles(
  theme => ({
    root: { marginBottom: theme.spacing(1) },
    list: { margin: theme.spacing(0.5, 0, 0), paddingLeft: theme.spacing(2.5) },
  }),
  { name: 'StatefulAppsClusterProblems' },
);

/** Why the list may be incomplete, per cluster. */
export function ClusterProblems(props: {
  clusters: ClusterStatusView[];
  problems: string[] | undefined;
}) {
  const classes = useStyles();
  const t = useText();
  const troubled = props.clusters.filter(({ state }) => state !== 'live');
  return (
    <>
      <ListProblems
        problems={[
          ...new Set([
            ...(props.problems ?? []),
            ...props.clusters.flatMap(
              ({ configProblems = [] }) => configProblems,
            ),
          ]),
        ]}
      />
      {troubled.map(cluster => {
        const { name, title, state, message, notLive } = cluster;
        // A cluster that cannot be read has one cause, which its message states.
        const isDown = message && (state === 'stale' || state === 'failed');
        const notices = isDown ? [] : noticesModel({ notLive }, t);
        // Loading is not a problem. A warning would flash at every start.
        const isLoading =
          state === 'loading' ||
          (state === 'partial' && notices.every(notice => notice.isLoading));
        return (
          <Alert
            key={name}
            severity={isLoading ? 'info' : 'warning'}
            variant="outlined"
            className={classes.root}
          >
            {visibleText(
              t('fleet.clusterProblem', {
                cluster: title ?? name,
                message:
                  message ??
                  t(`fleet.clusterState.${isLoading ? 'loading' : state}`),
              }),
            )}
            {notices.length > 0 && (
              <ul className={classes.list}>
                {notices.map(({ key, text }) => (
                  <li key={key}>{text}</li>
                ))}
              </ul>
            )}
          </Alert>
        );
      })}
    </>
  );
}
