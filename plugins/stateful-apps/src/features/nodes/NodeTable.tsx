import Paper from '@material-ui/core/Paper';
import TableSortLabel from '@material-ui/core/TableSortLabel';
import Typography from '@material-ui/core/Typography';
import { NodeSummary } from '@stateful-apps/backstage-plugin-common';
import { countLabels } from '@stateful-apps/backstage-plugin-common/internal';
import { useState } from 'react';
import { DataTable } from '../../components/DataTable';
import { TextButton } from '../../components/TextButton';
import { useText } from '../../hooks/useText';
import { searchNodes, sortByRisk, UrlQuestion } from './model';
import { NodeRow } from './NodeRow';
import { Label, useNodesStyles } from './parts';

const NODES_PER_PAGE = 25;

/** A cluster's nodes, by the risk of draining them. */
export function NodeTable(props: {
  cluster: string;
  nodes: NodeSummary[];
  search: string;
  onAsk: (question: UrlQuestion, from: string) => void;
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
          countLabels(found.map(it => it.impact)).map(it => (
            <Label key={it.label} {...it} />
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
          <NodeRow
            key={node.name}
            cluster={cluster}
            node={node}
            zoneSize={nodes.filter(it => it.zone === node.zone).length}
            onAsk={question => onAsk(question, node.name)}
          />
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
