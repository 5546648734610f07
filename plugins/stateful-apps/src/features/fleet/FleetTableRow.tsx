import { Link } from '@backstage/core-components';
import { EntityRefLink } from '@backstage/plugin-catalog-react';
import { makeStyles } from '@material-ui/core/styles';
import { parseAppId } from '@stateful-apps/backstage-plugin-common';
import { appLink } from '@stateful-apps/backstage-plugin-common/internal';
import classNames from 'classnames';
import { Age, HeldFor } from '../../components/Age';
import { ChangingText } from '../../components/ChangingText';
import { Owners } from '../../components/Owners';
import { ReplicaSquares } from '../../components/ReplicaSquares';
import { ToneIcon } from '../../components/ToneIcon';
import { useEntityLink } from '../../components/useEntityLink';
import { OUTDATED } from '../../components/useIsOutdated';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { ENTITY_TAB_PATH } from '../../routes';
import { ProtectionLine } from '../protection/ProtectionLine';
import { FleetRow } from './model';

const useStyles = makeStyles(
  theme => ({
    name: { fontWeight: 600 },
    location: {
      fontSize: '0.8125rem',
      fontWeight: 400,
      color: toneColor('quiet', theme),
    },
    entity: { fontSize: '0.8125rem', fontWeight: 400 },
    state: { display: 'flex', alignItems: 'center', gap: 4, fontWeight: 600 },
    icon: { fontSize: '1.125rem', flex: 'none' },
    storage: { display: 'flex', gap: 4, fontSize: '0.8125rem' },
    usage: { whiteSpace: 'nowrap' },
    small: { fontSize: '1rem', flex: 'none' },
    sentence: {
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
      display: '-webkit-box',
      '-webkit-box-orient': 'vertical',
      '-webkit-line-clamp': 3,
      overflow: 'hidden',
    },
  }),
  { name: 'StatefulAppsFleetRow' },
);

/** The columns that appear only while the fleet is sorted by them. */
export const EXTRA_COLUMNS = [
  'cluster',
  'namespace',
  'kind',
  'canLose',
  'changed',
] as const;

/** One app of the fleet. */
export function FleetTableRow(props: {
  row: FleetRow;
  extra?: (typeof EXTRA_COLUMNS)[number];
  isOutdated?: boolean;
}) {
  const { row, extra } = props;
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const entityLink = useEntityLink();
  const [entityRef, ...otherEntities] = row.entityRefs;
  const changed = row.changedAt ? (
    <Age instant={row.changedAt} />
  ) : (
    t('fleet.notChanged')
  );
  return (
    <tr style={props.isOutdated ? OUTDATED : undefined}>
      <th scope="row" className={classes.name}>
        <Link
          to={
            entityRef
              ? appLink(
                  parseAppId(row.key),
                  entityLink(entityRef, ENTITY_TAB_PATH),
                )
              : row.boardPath
          }
        >
          {row.name}
        </Link>
        {otherEntities.map(ref => (
          <div key={ref} className={classes.entity}>
            <EntityRefLink entityRef={ref} hideIcon />
          </div>
        ))}
        <div className={classes.location}>
          {t('fleet.location', {
            namespace: row.namespace,
            cluster: row.cluster,
          })}
        </div>
      </th>

      <td>
        <div className={classNames(classes.state, tones[row.tone])}>
          <ToneIcon tone={row.tone} className={classes.icon} />
          <ChangingText text={row.word} />
        </div>
        {row.since && !props.isOutdated && <HeldFor since={row.since} />}
        <div className={classes.sentence} title={row.sentence}>
          <ChangingText text={row.sentence} />
        </div>
      </td>
      <td>
        <ReplicaSquares identities={row.identities} checked={row.checked} />
      </td>
      <td>
        <div className={classNames(classes.storage, tones[row.storageTone])}>
          <ToneIcon tone={row.storageTone} className={classes.small} />
          {row.storage}
        </div>
      </td>
      <td>
        <div
          className={classNames(
            classes.storage,
            classes.usage,
            tones[row.usageTone],
          )}
        >
          {row.usageTone === 'warn' && (
            <ToneIcon tone="warn" className={classes.small} />
          )}
          {row.usage}
        </div>
      </td>
      <td>
        <ProtectionLine
          isCell
          app={parseAppId(row.key)}
          protection={row.protection}
          isOutdated={props.isOutdated}
        />
      </td>
      <td>
        <Owners owners={row.owners} />
      </td>
      {extra && <td>{extra === 'changed' ? changed : row[extra]}</td>}
    </tr>
  );
}
