import Typography from '@material-ui/core/Typography';
import {
  AppView,
  ClaimView,
  SnapshotView,
  statefulAppsBackupRehearsePermission,
} from '@stateful-apps/backstage-plugin-common';
import { setNameOf } from '@stateful-apps/backstage-plugin-common/internal';
import { useState } from 'react';
import { Age } from '../../components/Age';
import { Section } from '../../components/Section';
import { SmallTable } from '../../components/SmallTable';
import { TextButton } from '../../components/TextButton';
import { useToneStyles } from '../../components/useToneStyles';
import { useAccess } from '../../hooks/useAccess';
import { useText } from '../../hooks/useText';
import { formatBytes } from '../../model/format';
import { visibleSentence, visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';
import { RetainedSets } from './RetainedSets';
import { OfferButtons } from '../operations/OfferButtons';
import { TestButton } from '../protection/TestButton';
import { TEST_TONES } from '../protection/testModel';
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

/** How the snapshot's restore test ended, or that one is running. */
function TestMark({
  view,
  snapshot,
}: {
  view: AppView;
  snapshot: SnapshotView;
}) {
  const t = useText();
  const tones = useToneStyles();
  const { running, last = running } = view.protection?.test ?? {};
  const isDatabase = last !== undefined && last.engine !== 'files';
  const ended =
    snapshot.test === 'passed' && !isDatabase ? 'readable' : snapshot.test;
  const isRunning =
    running?.copy === setNameOf(snapshot) &&
    running.ordinal === snapshot.ordinal;
  const result = isRunning ? 'running' : ended;
  if (!result) return null;
  return (
    <div className={tones[TEST_TONES[result]]}>
      {t(`volumes.snapshots.tested.${result}`)}
    </div>
  );
}

/** A set's own operations are offered once, in its first row. */
function SnapshotActions(props: {
  view: AppView;
  snapshot: SnapshotView;
  isFirst: boolean;
  mayTest: boolean;
}) {
  const { ref, protection } = props.view;
  const { ordinal, name, state } = props.snapshot;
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
      {props.mayTest && state === 'ready' && (
        <TestButton
          app={ref}
          request={{ snapshot: set, ordinal }}
          disabled={protection?.test?.running !== undefined}
          variant="outlined"
          style={{ margin: '4px 12px 4px 0' }}
          aria-label={t('restoreTests.startCopyLabel', {
            name: visibleText(name),
          })}
        >
          {t('restoreTests.startCopy')}
        </TestButton>
      )}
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
  const { isDenied } = useAccess(view.ref);
  if (!view.snapshots) return null;
  // A Consul is tested from its backups.
  const mayTest =
    view.kind !== 'consul' &&
    view.protection?.test !== undefined &&
    !isDenied(statefulAppsBackupRehearsePermission);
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
              <>
                {stateText(item, t)}
                <TestMark view={view} snapshot={item} />
              </>,
              visibleText(item.deletionPolicy ?? t('volumes.unknown')),
              <SnapshotActions
                view={view}
                mayTest={mayTest}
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
