import { Link } from '@backstage/core-components';
import { EntityRefLink } from '@backstage/plugin-catalog-react';
import { makeStyles } from '@material-ui/core/styles';
import { parseAppId } from '@stateful-apps/backstage-plugin-common';
import {
  appLink,
  restoreTestStateOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import classNames from 'classnames';
import { Fragment } from 'react';
import { Age, HeldFor } from '../../components/Age';
import { ChangingText } from '../../components/ChangingText';
import { NARROW } from '../../components/DataTable';
import { Gauge } from '../../components/Gauge';
import { Owners } from '../../components/Owners';
import { ReplicaSquares } from '../../components/ReplicaSquares';
import { ToneIcon } from '../../components/ToneIcon';
import { useEntityLink } from '../../components/useEntityLink';
import { OUTDATED } from '../../components/useIsOutdated';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';
import { ENTITY_TAB_PATH } from '../../routes';
import { TestState } from '../protection/TestState';
import { FleetRow } from './model';
import { ProtectionBrief } from './ProtectionBrief';

const useStyles = makeStyles(
  theme => ({
    row: {
      '&& > *': { paddingTop: 4, paddingBottom: 4, fontSize: '0.8125rem' },
      '& > * > div': {
        lineHeight: '20px',
        overflow: 'hidden',
        textOverflow: 'ellipsis',
        whiteSpace: 'nowrap',
        [NARROW]: { whiteSpace: 'normal' },
      },
    },
    main: { fontSize: '0.875rem', fontWeight: 600 },
    quiet: { fontWeight: 400, color: toneColor('quiet', theme) },
    icon: { fontSize: '1rem', marginRight: 4, verticalAlign: 'text-bottom' },
    usage: { '& > span': { width: 56, marginRight: 6 } },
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

/** One app of the fleet, in two lines. A text that is cut is whole on hover. */
export function FleetTableRow(props: {
  row: FleetRow;
  extra?: (typeof EXTRA_COLUMNS)[number];
  isOutdated?: boolean;
}) {
  const { row, extra, isOutdated } = props;
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const entityLink = useEntityLink();
  const [entityRef, ...otherEntities] = row.entityRefs;
  const location = t('fleet.location', {
    namespace: row.namespace,
    cluster: row.cluster,
  });
  const test = restoreTestStateOf(row.protection);
  const testedAt = test !== 'never' && row.protection?.test?.testedAt;
  const changed = row.changedAt ? (
    <Age instant={row.changedAt} />
  ) : (
    t('fleet.notChanged')
  );
  return (
    <tr className={classes.row} style={isOutdated ? OUTDATED : undefined}>
      <th scope="row">
        <div className={classes.main} title={row.name}>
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
        </div>
        <div className={classes.quiet} title={location}>
          {location}
          {otherEntities.map(ref => (
            <Fragment key={ref}>
              {' · '}
              <EntityRefLink entityRef={ref} hideIcon underline="always" />
            </Fragment>
          ))}
        </div>
      </th>
      <td>
        <div>
          <span className={classNames(classes.main, tones[row.tone])}>
            <ToneIcon tone={row.tone} className={classes.icon} />
            <ChangingText text={row.word} />
          </span>{' '}
          {row.since && !isOutdated && <HeldFor since={row.since} />}
        </div>
        <div className={classes.quiet} title={row.sentence}>
          <ChangingText text={row.sentence} />
        </div>
      </td>
      <td>
        <ReplicaSquares identities={row.identities} checked={row.checked} />
      </td>
      <td>
        {row.usedPercent !== undefined && (
          <div className={classNames(classes.usage, tones[row.usageTone])}>
            <Gauge used={row.usedPercent} whole={100} />
            <ToneIcon tone={row.usageTone} className={classes.icon} />
            {row.usedPercent}%
          </div>
        )}
        <div className={tones[row.storageTone]} title={row.storage}>
          <ToneIcon tone={row.storageTone} className={classes.icon} />
          {row.storage}
        </div>
      </td>
      <td>
        <ProtectionBrief
          app={parseAppId(row.key)}
          protection={row.protection}
          isOutdated={isOutdated}
        />
      </td>
      <td title={visibleSentence(row.protection?.test?.reason ?? '')}>
        {test && (
          <div>
            <TestState result={test} isOutdated={isOutdated} />
          </div>
        )}
        {testedAt && (
          <div className={classes.quiet}>
            <Age ago instant={testedAt} />
          </div>
        )}
      </td>
      <td>
        <Owners owners={row.owners} />
      </td>
      {extra && <td>{extra === 'changed' ? changed : row[extra]}</td>}
    </tr>
  );
}
