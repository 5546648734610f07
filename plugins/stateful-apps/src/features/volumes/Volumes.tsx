import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import { AppView, ClaimView } from '@stateful-apps/backstage-plugin-common';
import { parseAsideClaim } from '@stateful-apps/backstage-plugin-common/internal';
import { DataTable } from '../../components/DataTable';
import { FactList } from '../../components/FactLine';
import { Section } from '../../components/Section';
import { useFactNavigation } from '../../components/useFactNavigation';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { Fact } from '../../model/Fact';
import { OfferButtons } from '../operations/OfferButtons';
import { ClaimTable } from './ClaimTable';
import { keptClaims, retentionFacts, VolumeRow, volumeRows } from './model';
import { ReplacedVolumes } from './ReplacedVolumes';

/** PVCs of ordinals that no longer exist. */
function LeftoverClaims(props: { claims: ClaimView[] }) {
  const t = useText();
  if (props.claims.length === 0) return null;
  return (
    <Section
      title={t('board.leftovers.title')}
      description={t('board.leftovers.description')}
    >
      <ClaimTable
        label={t('board.leftovers.title')}
        claims={props.claims}
        action={({ name }) => (
          <OfferButtons
            label={t('volumes.delete')}
            of="delete-claim"
            matches={it => it.claim === name}
          />
        )}
      />
    </Section>
  );
}

/** The PVCs of an app with 0 replicas. They are its data, so none is offered for deletion. */
function StoppedClaims(props: { claims: ClaimView[]; hasPods: boolean }) {
  const { claims, hasPods } = props;
  const t = useText();
  const isEmpty = claims.length === 0;
  if (isEmpty && hasPods) return null;
  return (
    <>
      <Typography variant="body2">
        {t(isEmpty ? 'volumes.stoppedWithout' : 'volumes.stopped')}
      </Typography>
      {!isEmpty && <ClaimTable label={t('overview.kept')} claims={claims} />}
    </>
  );
}

const COLUMNS = [
  'volume',
  'usage',
  'durability',
  'replica',
  'size',
  'storageClass',
  'reclaim',
] as const;

const useStyles = makeStyles(
  theme => ({
    label: {
      fontSize: '0.8125rem',
      fontWeight: 600,
      color: toneColor('quiet', theme),
    },
    size: { minWidth: 52 },
    durability: { minWidth: 128 },
    retention: { margin: theme.spacing(1.5, 0, 0), '& dd': { margin: 0 } },
  }),
  { name: 'StatefulAppsVolumes' },
);

/** The app's PVCs with usage, policies and placement, followed by its replaced and leftover PVCs. */
export function Volumes({ view }: { view: AppView }) {
  const t = useText();
  const rows = volumeRows(view, t);
  const retention = retentionFacts(view, t);
  const kept = keptClaims(view);
  const isStaging = ({ name }: ClaimView) =>
    view.operation?.state === 'running' && parseAsideClaim(name);
  return (
    <>
      <Section title={t('volumes.title')} isTitleHidden>
        <OfferButtons of="rescue-claim" />
        <OfferButtons matches={it => 'size' in it} />
        {rows.length > 0 && <VolumeTable rows={rows} asOf={view.asOf} />}
        {view.set.replicas === 0 ? (
          <StoppedClaims claims={kept} hasPods={rows.length > 0} />
        ) : (
          rows.length === 0 && (
            <Typography variant="body2">{t('volumes.none')}</Typography>
          )
        )}
        {view.usageUnknown && rows.length > 0 && (
          <Typography variant="body2" color="textSecondary">
            {view.usageUnknown}
          </Typography>
        )}
        {retention.length > 0 && (
          <Retention facts={retention} asOf={view.asOf} />
        )}
      </Section>
      <ReplacedVolumes
        claims={view.leftoverClaims.filter(it => it.replacedIn)}
      />
      <LeftoverClaims
        claims={view.leftoverClaims.filter(
          it => !it.replacedIn && !kept.includes(it) && !isStaging(it),
        )}
      />
    </>
  );
}

function VolumeTable({ rows, asOf }: { rows: VolumeRow[]; asOf: string }) {
  const classes = useStyles();
  const t = useText();
  const navigation = useFactNavigation();
  return (
    <DataTable
      {...navigation}
      aria-label={t('volumes.title')}
      columns={COLUMNS.map(column => t(`volumes.${column}`))}
    >
      {rows.map(row => (
        <tr key={row.key}>
          <td>
            <FactList facts={row.volume} asOf={asOf} />
          </td>
          <td>
            <FactList facts={row.usage} asOf={asOf} />
            {row.usage.length === 0 && '–'}
          </td>
          <td className={classes.durability}>
            {' '}
            <FactList facts={row.durability} asOf={asOf} />
          </td>
          <td>{row.replicas}</td>
          <td className={classes.size}>{row.size}</td>
          <td>{row.storageClass}</td>
          <td>{row.reclaimPolicy}</td>
        </tr>
      ))}
    </DataTable>
  );
}

function Retention({ facts, asOf }: { facts: Fact[]; asOf: string }) {
  const classes = useStyles();
  const t = useText();
  const navigation = useFactNavigation<HTMLDListElement>();
  return (
    <dl {...navigation} className={classes.retention}>
      <dt className={classes.label}>{t('volumes.retention')}</dt>
      <dd>
        <FactList facts={facts} asOf={asOf} />
      </dd>
    </dl>
  );
}
