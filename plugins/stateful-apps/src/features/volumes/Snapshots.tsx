import Typography from '@material-ui/core/Typography';
import {
  AppView,
  ClaimView,
  SnapshotView,
} from '@stateful-apps/backstage-plugin-common';
import { setNameOf } from '@stateful-apps/backstage-plugin-common/internal';
import { useState } from 'react';
import { Age } from '../../components/Age';
import { Section } from '../../components/Section';
import { SmallTable } from '../../components/SmallTable';
import { TextButton } from '../../components/TextButton';
import { useText } from '../../hooks/useText';
import { formatBytes } from '../../model/format';
import { visibleSentence, visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';
import { RetainedSets } from './RetainedSets';
import { OfferButtons } from '../operations/OfferButtons';
import { ClaimTable } from './ClaimTable';

const COLUMNS = ['name', 'replica', 'age', 'size', 'state', 'policy'] as const;
const PAGE_ROWS = 100;

function stateText(
  {
    state,
    error,
    set,
    isForeign,
    isAfterLoss,
    isSuperseded,
    isImported,
  }: SnapshotView,
  t: Translate,
): string {
  return [
    t(`volumes.snapshots.${state}`),
    error && visibleText(error),
    !set && t('volumes.snapshots.otherTool'),
    isImported && t('volumes.snapshots.imported'),
    isAfterLoss && t('volumes.snapshots.afterLoss'),
    isSuperseded && t('volumes.snapshots.superseded'),
    isForeign && t('volumes.snapshots.foreign'),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** A set's own operations are offered once, in its first row. */
function SnapshotActions(props: { snapshot: SnapshotView; isFirst: boolean }) {
  const { ordinal } = props.snapshot;
  const set = setNameOf(props.snapshot);
  const t = useText();
  const restore = (label: string, only?: number) => (
    <OfferButtons
      label={label}
      of="restore-volumes"
      matches={it => it.snapshot === set && it.ordinal === only}
    />
  );
  return (
    <>
      {restore(t('volumes.snapshots.restore'), ordinal)}
      <OfferButtons
        label={t('volumes.snapshots.copy')}
        of="copy-snapshot"
        matches={it => it.snapshot === set && it.ordinal === ordinal}
      />
      {props.isFirst && restore(t('volumes.snapshots.restoreAll'))}
      {props.isFirst && (
        <OfferButtons
          label={t('volumes.snapshots.deleteSet')}
          of="delete-snapshot"
          matches={it => it.snapshot === set}
        />
      )}
    </>
  );
}

/** The VolumeSnapshots of the replicas' PVCs, or what is missing for them. */
export function Snapshots({ view }: { view: AppView }) {
  const t = useText();
  const [shown, setShown] = useState(PAGE_ROWS);
  if (!view.snapshots) return null;
  const { items, omitted, unavailable, notRestored } = view.snapshots;
  const title = t('volumes.snapshots.title');
  return (
    <Section title={title} description={t('volumes.snapshots.description')}>
      <OfferButtons
        of="snapshot-volumes"
        matches={it => it.ordinal === undefined}
      />
      {(unavailable || items.length === 0) && (
        <Typography variant="body2">
          {unavailable
            ? visibleSentence(unavailable)
            : t('volumes.snapshots.none')}
        </Typography>
      )}
      {items.length > 0 && (
        <SmallTable
          label={title}
          columns={[
            ...COLUMNS.map(column => t(`volumes.snapshots.${column}`)),
            t('app.actions'),
          ]}
          rows={items.slice(0, shown).map(item => ({
            key: item.name,
            cells: [
              visibleText(item.name),
              `${view.ref.name}-${item.ordinal}`,
              <Age instant={item.takenAt ?? ''} />,
              item.bytes ? formatBytes(item.bytes) : '–',
              stateText(item, t),
              visibleText(item.deletionPolicy ?? t('volumes.unknown')),
              <SnapshotActions
                snapshot={item}
                isFirst={
                  items.find(it => setNameOf(it) === setNameOf(item)) === item
                }
              />,
            ],
          }))}
        />
      )}
      {items.length > shown && (
        <TextButton onClick={() => setShown(shown + PAGE_ROWS)}>
          {t('volumes.snapshots.showOlder')}
        </TextButton>
      )}
      <RetainedSets cluster={view.ref.cluster} sets={view.snapshots.retained} />
      {notRestored && <Typography variant="body2">{notRestored}</Typography>}
      {omitted && (
        <Typography variant="body2">
          {t('volumes.snapshots.omitted', { total: String(omitted) })}
        </Typography>
      )}
    </Section>
  );
}

/** The volumes that restores have replaced. */
export function ReplacedVolumes({ claims }: { claims: ClaimView[] }) {
  const t = useText();
  if (claims.length === 0) return null;
  const title = t('volumes.replaced.title');
  return (
    <Section title={title} description={t('volumes.replaced.description')}>
      <ClaimTable
        label={title}
        claims={claims}
        describe={({ replacedBy = 'restore', isAfterLoss }) =>
          `${t(`volumes.replaced.${replacedBy}.data`)} ${isAfterLoss ? t('volumes.replaced.afterLoss') : ''}`.trim()
        }
        action={({
          name,
          replacedIn,
          replacedBy = 'restore',
          isOfAllReplicas,
        }) => (
          <>
            <OfferButtons
              label={t(`volumes.replaced.${replacedBy}.one`)}
              of="restore-volumes"
              matches={it => name.endsWith(`-${it.ordinal}-${it.snapshot}`)}
            />
            {claims.find(it => it.replacedIn === replacedIn)?.name === name && (
              <OfferButtons
                label={t(
                  isOfAllReplicas ||
                    claims.filter(it => it.replacedIn === replacedIn).length > 1
                    ? `volumes.replaced.${replacedBy}.all`
                    : `volumes.replaced.${replacedBy}.one`,
                )}
                of="restore-volumes"
                matches={it =>
                  it.snapshot === replacedIn && it.ordinal === undefined
                }
              />
            )}
            <OfferButtons
              label={t('volumes.delete')}
              of="delete-claim"
              matches={it => it.claim === name}
            />
          </>
        )}
      />
    </Section>
  );
}
