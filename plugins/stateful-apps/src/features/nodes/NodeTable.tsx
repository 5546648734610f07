import { Link } from '@backstage/core-components';
import Paper from '@material-ui/core/Paper';
import TableSortLabel from '@material-ui/core/TableSortLabel';
import Typography from '@material-ui/core/Typography';
import { NodeSummary } from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { DataTable } from '../../components/DataTable';
import { MenuButton } from '../../components/MenuButton';
import { TextButton } from '../../components/TextButton';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { boardPath, searchNodes, sortByRisk, UrlQuestion } from './model';
import { SharedOutcome, useNodesStyles } from './parts';

const NODES_PER_PAGE = 25;
const REPLICAS_PER_NODE = 4;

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

function NodeMenu(props: {
  node: NodeSummary;
  /** The number of nodes in its zone. */
  zoneSize: number;
  onAsk: (question: UrlQuestion) => void;
}) {
  const { name, zone } = props.node;
  const t = useText();
  const entry = (label: string, question: UrlQuestion) => ({
    key: question.type,
    label,
    onClick: () => props.onAsk(question),
  });
  const entries = [
    entry(t('nodes.drain'), { type: 'drain-node', node: name }),
    entry(t('nodes.lose'), { type: 'lose-node', node: name }),
  ];
  if (zone) {
    const extent = t('nodes.zone', {
      zone: t('nodes.zoneName', { zone: visibleText(zone) }),
      count: props.zoneSize,
    });
    entries.push(
      entry(`${t('nodes.loseZone')} (${extent})`, {
        type: 'zone-outage',
        zone,
      }),
    );
  }
  return <MenuButton label={t('nodes.menu', { name })} entries={entries} />;
}

/** A cluster's nodes, by the risk of draining them. */
export function NodeTable(props: {
  cluster: string;
  nodes: NodeSummary[];
  search: string;
  onAsk: (question: UrlQuestion) => void;
}) {
  const { cluster, nodes, onAsk } = props;
  const classes = useNodesStyles();
  const t = useText();
  const [limit, setLimit] = useState(NODES_PER_PAGE);
  const [isWorstFirst, setWorstFirst] = useState(false);
  const found = sortByRisk(searchNodes(nodes, props.search), isWorstFirst);
  if (found.length === 0) return <Typography>{t('nodes.none')}</Typography>;
  const columns = [
    t('nodes.node'),
    t('nodes.ifDrained'),
    t('nodes.zoneColumn'),
    t('nodes.replicas'),
    t('whatIf.title'),
  ];
  const [nodeColumn, riskColumn, ...otherColumns] = columns;
  return (
    <Paper variant="outlined" className={`${classes.section} ${classes.nodes}`}>
      <div className={classes.bar}>
        <Typography component="h2" variant="h6">
          {t('nodes.count', { count: found.length })}
        </Typography>
        {/* The other end of a long table is not on the page. */}
        {found.length > NODES_PER_PAGE &&
          [...new Set(found.map(it => it.drain))].map(outcome => (
            <SharedOutcome
              key={outcome}
              outcome={outcome}
              count={found.filter(it => it.drain === outcome).length}
            />
          ))}
      </div>
      <DataTable
        aria-label={t('nodes.title')}
        columns={columns}
        head={
          <>
            <th scope="col">{nodeColumn}</th>
            <th
              scope="col"
              data-sorts
              aria-sort={isWorstFirst ? 'descending' : 'ascending'}
            >
              <TableSortLabel
                active
                direction={isWorstFirst ? 'desc' : 'asc'}
                onClick={() => setWorstFirst(!isWorstFirst)}
              >
                {riskColumn}
              </TableSortLabel>
            </th>
            {otherColumns.map(label => (
              <th key={label} scope="col">
                {label}
              </th>
            ))}
          </>
        }
      >
        {found.slice(0, limit).map(node => (
          <tr key={node.name}>
            <th scope="row">
              {node.condition ? `${node.name} (${node.condition})` : node.name}
            </th>
            <td>
              <SharedOutcome outcome={node.drain} />
            </td>
            <td>{node.zone ? visibleText(node.zone) : t('nodes.noZone')}</td>
            <td>
              <Replicas cluster={cluster} node={node} />
            </td>
            <td>
              <NodeMenu
                node={node}
                zoneSize={nodes.filter(it => it.zone === node.zone).length}
                onAsk={onAsk}
              />
            </td>
          </tr>
        ))}
      </DataTable>
      {found.length > limit && (
        <TextButton onClick={() => setLimit(4 * limit)}>
          {t('fleet.more')}
        </TextButton>
      )}
    </Paper>
  );
}
