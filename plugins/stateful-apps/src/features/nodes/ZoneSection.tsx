import { Link } from '@backstage/core-components';
import Paper from '@material-ui/core/Paper';
import Typography from '@material-ui/core/Typography';
import { NodeSummary } from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { SmallTable } from '../../components/SmallTable';
import { TextButton } from '../../components/TextButton';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { boardPath, UrlQuestion } from './model';
import { SharedOutcome, useNodesStyles } from './parts';

const NODES_PER_PAGE = 20;
const REPLICAS_PER_NODE = 8;

/** Leaders and primaries first. The app list has the replicas that do not fit. */
function Replicas({ cluster, node }: { cluster: string; node: NodeSummary }) {
  const classes = useNodesStyles();
  const t = useText();
  const replicas = [...node.replicas].sort(
    (a, b) => Number(!a.role) - Number(!b.role) || a.name.localeCompare(b.name),
  );
  const more = replicas.length - REPLICAS_PER_NODE;
  return (
    <div className={classes.list}>
      {replicas.length === 0 && t('nodes.noReplicas')}
      {replicas.slice(0, REPLICAS_PER_NODE).map(({ app, name, role }) => (
        <Link key={`${app}/${name}`} to={boardPath(app)} title={app}>
          {name}
          {role && <strong> ({t(`nodes.role.${role}`)})</strong>}
        </Link>
      ))}
      {more > 0 && (
        <Link to={`..?${new URLSearchParams({ cluster, node: node.name })}`}>
          {t('nodes.moreReplicas', { number: String(more) })}
        </Link>
      )}
    </div>
  );
}

/** The nodes of one zone. */
export function ZoneSection(props: {
  cluster: string;
  zone: string;
  nodes: NodeSummary[];
  onAsk: (question: UrlQuestion) => void;
}) {
  const { cluster, zone, nodes, onAsk } = props;
  const classes = useNodesStyles();
  const t = useText();
  const [limit, setLimit] = useState(NODES_PER_PAGE);
  const title = t('nodes.zone', {
    zone: zone
      ? t('nodes.zoneName', { zone: visibleText(zone) })
      : t('nodes.noZone'),
    count: nodes.length,
  });
  const ask = (label: string, name: string, question: UrlQuestion) => (
    <TextButton
      aria-label={`${label}: ${name}`}
      onClick={() => onAsk(question)}
    >
      {label}
    </TextButton>
  );
  return (
    <Paper
      variant="outlined"
      className={`${classes.section} ${classes.wideEven}`}
    >
      <div className={classes.bar}>
        <Typography component="h2" variant="h6">
          {title}
        </Typography>
        {zone && ask(t('nodes.loseZone'), zone, { type: 'zone-outage', zone })}
      </div>
      <SmallTable
        label={title}
        columns={[
          t('nodes.node'),
          t('nodes.replicas'),
          t('nodes.ifDrained'),
          t('whatIf.title'),
        ]}
        rows={nodes.slice(0, limit).map(node => ({
          key: node.name,
          cells: [
            node.condition ? `${node.name} (${node.condition})` : node.name,
            <Replicas cluster={cluster} node={node} />,
            <SharedOutcome outcome={node.drain} />,
            <div className={classes.list}>
              {ask(t('nodes.drain'), node.name, {
                type: 'drain-node',
                node: node.name,
              })}
              {ask(t('nodes.lose'), node.name, {
                type: 'lose-node',
                node: node.name,
              })}
            </div>,
          ],
        }))}
      />
      {nodes.length > limit && (
        <TextButton onClick={() => setLimit(2 * limit)}>
          {t('fleet.more')}
        </TextButton>
      )}
    </Paper>
  );
}
