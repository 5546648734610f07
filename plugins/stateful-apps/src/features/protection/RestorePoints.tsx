import { Progress } from '@backstage/core-components';
import Box from '@material-ui/core/Box';
import {
  AppView,
  BackupsView,
  BackupView,
  statefulAppsBackupRehearsePermission,
} from '@stateful-apps/backstage-plugin-common';
import { useReducer, useState } from 'react';
import { TargetCluster } from '../../components/ClusterHint';
import { DataTable } from '../../components/DataTable';
import { Section } from '../../components/Section';
import { TextButton } from '../../components/TextButton';
import { useBackupStyles } from '../../components/useBackupStyles';
import { useAccess } from '../../hooks/useAccess';
import { QueryResult } from '../../hooks/useAppQuery';
import { useText } from '../../hooks/useText';
import { formatTime } from '../../model/format';
import { visibleSentence, visibleText } from '../../model/text';
import { BackupNotes, BackupNotices } from '../backups/BackupNotices';
import { BackupToolbar } from '../backups/BackupToolbar';
import { CompareDialog } from '../backups/CompareDialog';
import { useBackupActions } from '../backups/useBackupActions';
import { OfferButtons } from '../operations/OfferButtons';
import { useOpenRepair } from '../operations/useOpenRepair';
import { BackupRow } from './BackupRow';
import { DayStrip } from './DayStrip';
import { POINT_COLUMNS, PointRow } from './PointRow';
import { nameSome, RestorePoint, restorePoints, ToolCopy } from './pointsModel';
import { RetainedSets } from './RetainedSets';
import { SetRows } from './SetRows';
import { RestoreSteps } from './ToolRestores';
import { useStartTest } from './useStartTest';

const [FIRST_ROWS, MORE_ROWS] = [10, 50];

/** Another tool's copy. This plugin only prints the steps that restore it. */
function ToolRow({ tool, cluster }: { tool: ToolCopy; cluster: string }) {
  const { takenAt, source, claims, warning = '', steps } = tool;
  const t = useText();
  const [isOpen, toggle] = useReducer((was: boolean) => !was, false);
  return (
    <PointRow
      toggle={{ takenAt, isOpen, onClick: toggle }}
      what={formatTime(takenAt)}
      by={visibleText(source)}
      covers={nameSome(claims, t)}
      main={
        steps && {
          label: t(`protection.tool.${isOpen ? 'hide' : 'show'}`),
          onClick: toggle,
        }
      }
      details={
        steps ? (
          <TargetCluster.Provider value={cluster}>
            <RestoreSteps warning={warning} steps={steps} />
          </TargetCluster.Provider>
        ) : (
          t('protection.points.noSteps')
        )
      }
    />
  );
}

/** What the list of snapshots lacks, and what they are worth. */
function SnapshotNotes({ view: { snapshots, ref, kind } }: { view: AppView }) {
  const shared = useBackupStyles();
  const t = useText();
  if (!snapshots) return null;
  const { items, unavailable, notRestored, omitted, retained } = snapshots;
  // A Consul is restored from its backups, so it misses no snapshots.
  if (kind === 'consul' && items.length === 0 && !retained) return null;
  const notes = [
    unavailable,
    notRestored,
    omitted && t('volumes.snapshots.omitted', { total: String(omitted) }),
    items.length > 0 && t('protection.points.snapshotNote'),
  ];
  return (
    <>
      <p className={shared.note}>
        {notes.flatMap(it => (it ? visibleSentence(it) : [])).join(' ')}
      </p>
      <RetainedSets cluster={ref.cluster} sets={retained} />
    </>
  );
}

/** One list of all moments to which the app can go back, and the buttons that add one. */
export function RestorePoints(props: {
  view: AppView;
  /** Absent unless the app has Consul backups. */
  query?: QueryResult<BackupsView | undefined>;
}) {
  const { view, query } = props;
  const shared = useBackupStyles();
  const t = useText();
  const backups =
    query?.value?.disabled === undefined ? query?.value : undefined;
  const actions = useBackupActions(view.ref, backups, query?.retry);
  const { show } = useOpenRepair(view.ref);
  const test = useStartTest(view.ref);
  const { isDenied } = useAccess(view.ref);
  const [compared, setCompared] = useState<BackupView>();
  const [shown, setShown] = useState(FIRST_ROWS);
  const points = restorePoints(view, backups?.items);
  // A Consul is tested from its backups.
  const mayTest =
    view.kind !== 'consul' &&
    view.protection?.test !== undefined &&
    !isDenied(statefulAppsBackupRehearsePermission);
  const rowOf = ({ key, ...point }: RestorePoint) => {
    if ('tool' in point)
      return <ToolRow key={key} tool={point.tool} cluster={view.ref.cluster} />;
    if ('snapshots' in point) {
      const onTest = mayTest ? test.start : undefined;
      return <SetRows key={key} view={view} {...point} onTest={onTest} />;
    }
    return (
      <BackupRow
        key={key}
        backup={point.backup}
        backups={backups!}
        on={{
          ...actions,
          compare: setCompared,
          restore: ({ id }) =>
            show({ request: { repair: 'restore', backup: id } }),
        }}
      />
    );
  };
  const title = t('protection.points.title');
  const isUnread = query && !query.value;
  return (
    <Section
      title={title}
      actions={
        backups ? (
          <BackupToolbar app={view.ref} backups={backups} actions={actions} />
        ) : (
          <OfferButtons
            of="snapshot-volumes"
            matches={it => it.ordinal === undefined}
          />
        )
      }
    >
      {query && (
        <BackupNotices
          view={view}
          query={query}
          error={actions.error}
          onCompare={setCompared}
        />
      )}
      {test.alert}
      {isUnread && !query.error && (
        <Progress aria-label={t('backups.loading')} />
      )}
      <DayStrip view={view} points={points} runs={backups?.runs} />
      {points.length > 0 ? (
        <Box my={1}>
          <DataTable
            aria-label={title}
            columns={POINT_COLUMNS.map(it => t(`protection.points.${it}`))}
          >
            {points.slice(0, shown).map(rowOf)}
          </DataTable>
        </Box>
      ) : (
        !isUnread && (
          <p className={shared.text}>{t('protection.points.none')}</p>
        )
      )}
      {points.length > shown && (
        <TextButton onClick={() => setShown(shown + MORE_ROWS)}>
          {t('protection.points.older', {
            total: String(points.length - shown),
          })}
        </TextButton>
      )}
      {backups && <BackupNotes backups={backups} />}
      <SnapshotNotes view={view} />
      {compared && backups && (
        <CompareDialog
          view={view}
          backup={compared}
          denied={backups.denied}
          onClose={() => setCompared(undefined)}
          onRestore={request => {
            setCompared(undefined);
            show({ request });
          }}
        />
      )}
    </Section>
  );
}
