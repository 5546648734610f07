import {
  AppView,
  RestoreTestRequest,
  SnapshotView,
} from '@stateful-apps/backstage-plugin-common';
import { setNameOf } from '@stateful-apps/backstage-plugin-common/internal';
import { useContext, useReducer } from 'react';
import { MenuEntry } from '../../components/MenuButton';
import { useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { formatBytes, formatTime } from '../../model/format';
import { visibleText } from '../../model/text';
import { RepairOffers } from '../operations/RepairMenu';
import { useOpenRepair } from '../operations/useOpenRepair';
import { PointRow } from './PointRow';
import { snapshotCautions, testOfSnapshots } from './pointsModel';
import { TestState } from './TestState';

/** The names that a schedule gives its sets. */
const SCHEDULED = /^auto-\d{8}-\d{4}/;

const sizeOf = (snapshots: SnapshotView[]) =>
  snapshots.every(it => it.bytes)
    ? formatBytes(snapshots.reduce((sum, it) => sum + it.bytes!, 0))
    : undefined;

function Tested(props: { view: AppView; snapshots: SnapshotView[] }) {
  const { view, snapshots } = props;
  const t = useText();
  const test = testOfSnapshots(snapshots, view.protection);
  if (!test) return null;
  return (
    <>
      <TestState result={test.result} />
      {test.count < snapshots.length &&
        ` (${t('protection.points.tested', {
          tested: String(test.count),
          total: String(snapshots.length),
        })})`}
    </>
  );
}

function Origin({ snapshot }: { snapshot: SnapshotView }) {
  const { set, isImported } = snapshot;
  const tones = useToneStyles();
  const t = useText();
  const isScheduled = SCHEDULED.test(set ?? '');
  const own = isScheduled ? 'scheduled' : 'manual';
  return (
    <>
      {t(`protection.points.${set ? own : 'otherTool'}`)}
      {isImported && `, ${t('volumes.snapshots.imported')}`}{' '}
      {!isScheduled && (
        <span className={tones.quiet}>{visibleText(setNameOf(snapshot))}</span>
      )}
    </>
  );
}

/** A set of snapshots as one row, which opens to a row for each PVC. */
export function SetRows(props: {
  view: AppView;
  takenAt?: string;
  snapshots: SnapshotView[];
  /** Absent if the user may not test the app. */
  onTest?: (request: RestoreTestRequest) => void;
}) {
  const { view, takenAt, snapshots, onTest } = props;
  const t = useText();
  const { requests } = useContext(RepairOffers);
  const { show } = useOpenRepair(view.ref);
  const [isOpen, toggle] = useReducer((was: boolean) => !was, false);
  const set = setNameOf(snapshots[0]);
  const time = takenAt ? formatTime(takenAt) : visibleText(set);
  const ordinals = [...new Set(snapshots.map(it => it.ordinal))];
  const offer = (repair: string, what: string, ordinal?: number): MenuEntry[] =>
    requests
      .filter(
        it =>
          it.repair === repair &&
          'snapshot' in it &&
          it.snapshot === set &&
          ('ordinal' in it ? it.ordinal : undefined) === ordinal,
      )
      .map(request => ({
        key: `${repair} ${ordinal}`,
        label: t('repair.opens', { what }),
        onClick: () => show({ request }),
      }));
  const restore = (ordinal: number) =>
    offer('restore-volumes', t('volumes.snapshots.restore'), ordinal);
  const others = ({ ordinal, state }: SnapshotView): MenuEntry[] => [
    ...offer('copy-snapshot', t('volumes.snapshots.copy'), ordinal),
    ...(onTest && state === 'ready'
      ? [
          {
            key: 'test',
            label: t('restoreTests.startCopy'),
            disabled: view.protection?.test?.running !== undefined,
            onClick: () => onTest({ snapshot: set, ordinal }),
          },
        ]
      : []),
  ];
  const isSingle = ordinals.length === 1;
  const [main, ...restores] = [
    ...offer('restore-volumes', t('volumes.snapshots.restoreAll')),
    ...(isSingle ? restore(ordinals[0]) : []),
  ];
  const opens = { key: 'one', label: t('protection.points.oneReplica') };
  return (
    <>
      <PointRow
        toggle={{ takenAt, isOpen, onClick: toggle }}
        what={time}
        by={<Origin snapshot={snapshots[0]} />}
        covers={[
          t('protection.points.claims', { count: snapshots.length }),
          sizeOf(snapshots) ?? [],
        ]
          .flat()
          .join(', ')}
        cautions={snapshotCautions(snapshots, t)}
        test={<Tested view={view} snapshots={snapshots} />}
        main={main}
        menu={[
          ...restores,
          ...(isSingle
            ? others(snapshots[0])
            : [{ ...opens, disabled: isOpen, onClick: toggle }]),
          ...offer('delete-snapshot', t('volumes.snapshots.deleteSet')),
        ]}
      />
      {isOpen &&
        snapshots.map(it => (
          <PointRow
            key={it.name}
            name={`${view.ref.name}-${it.ordinal}`}
            what={`${visibleText(it.claim)}, ${time}`}
            by={t('volumes.snapshots.object', {
              name: visibleText(it.name),
              policy: visibleText(it.deletionPolicy ?? t('volumes.unknown')),
            })}
            covers={[visibleText(it.claim), sizeOf([it]) ?? []]
              .flat()
              .join(', ')}
            cautions={snapshotCautions([it], t)}
            test={<Tested view={view} snapshots={[it]} />}
            main={restore(it.ordinal)[0]}
            menu={others(it)}
          />
        ))}
    </>
  );
}
