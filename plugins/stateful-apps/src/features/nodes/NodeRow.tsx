import { Link } from '@backstage/core-components';
import { NodeSummary } from '@stateful-apps/backstage-plugin-common';
import { MouseEvent } from 'react';
import { MenuButton } from '../../components/MenuButton';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { useManualLink } from '../manual/ReasonLink';
import {
  appName,
  boardPath,
  drainFindings,
  questionParameters,
  sortReplicas,
  UrlQuestion,
} from './model';
import { Label, useNodesStyles } from './parts';

const REPLICAS_PER_NODE = 4;
const APPS_PER_LABEL = 2;

interface RowProps {
  cluster: string;
  node: NodeSummary;
  /** The number of nodes in its zone. */
  zoneSize: number;
  onAsk: (question: UrlQuestion) => void;
}

/** Each label opens the forecast of the drain, and names its apps. */
function Findings({ cluster, node, onAsk }: RowProps) {
  const classes = useNodesStyles();
  const t = useText();
  const question = { type: 'drain-node', node: node.name } as const;
  const ask = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    onAsk(question);
  };
  const findings = drainFindings(node).map(({ label, apps }) => {
    const more = apps.length - APPS_PER_LABEL;
    return (
      <span key={label} className={classes.finding}>
        <Label label={label} />{' '}
        <span>
          {apps.slice(0, APPS_PER_LABEL).map(appName).join(', ')}
          {more > 0 &&
            ` ${t('nodes.moreReplicas', { number: String(more) })}`}{' '}
        </span>
      </span>
    );
  });
  return (
    <Link
      to={`?${questionParameters(cluster, question)}`}
      className={classes.findings}
      onClick={ask}
    >
      {findings}
    </Link>
  );
}

function DeadNode() {
  const t = useText();
  const linkTo = useManualLink();
  return (
    <div>
      {t('nodes.isDown')}{' '}
      <Link
        to={`${linkTo('operations')}#a-node-died-and-its-pod-is-terminating`}
        underline="always"
      >
        {t('nodes.deadNode')}
      </Link>
    </div>
  );
}

/** The app list has the replicas that do not fit. */
function Replicas({ cluster, node }: RowProps) {
  const classes = useNodesStyles();
  const t = useText();
  const replicas = sortReplicas(node);
  const more = replicas.length - REPLICAS_PER_NODE;
  return (
    <div className={classes.list}>
      {replicas.length === 0 && t('nodes.noReplicas')}
      {replicas
        .slice(0, REPLICAS_PER_NODE)
        .map(({ app, name, role, cause }) => {
          const text = role ? `${name} (${t(`nodes.role.${role}`)})` : name;
          return (
            <Link key={`${app}/${name}`} to={boardPath(app)} title={app}>
              {cause ? (
                <strong>
                  <Label label={cause}>{text}</Label>
                </strong>
              ) : (
                text
              )}
            </Link>
          );
        })}
      {more > 0 && (
        <Link to={`..?${new URLSearchParams({ cluster, node: node.name })}`}>
          {t('nodes.moreReplicas', { number: String(more) })}
        </Link>
      )}
    </div>
  );
}

function NodeMenu(props: RowProps) {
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

/** A node, with what its drain would do. */
export function NodeRow(props: RowProps) {
  const { name, condition, zone } = props.node;
  const t = useText();
  return (
    <tr data-node={name}>
      <th scope="row">{condition ? `${name} (${condition})` : name}</th>
      <td>
        <Findings {...props} />
        {condition === 'NotReady' && <DeadNode />}
      </td>
      <td>{zone ? visibleText(zone) : t('nodes.noZone')}</td>
      <td>
        <Replicas {...props} />
      </td>
      <td>
        <NodeMenu {...props} />
      </td>
    </tr>
  );
}
