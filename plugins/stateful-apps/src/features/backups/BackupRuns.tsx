import { BackupRun } from '@stateful-apps/backstage-plugin-common';
import { useContext } from 'react';
import { Collapsible } from '../../components/Collapsible';
import { SmallTable } from '../../components/SmallTable';
import { useBackupStyles } from '../../components/useBackupStyles';
import { ServerClock, useNow } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';
import { longestGapMs } from '../../model/backups';
import { formatAge, formatBytes, formatTime } from '../../model/format';
import { visibleSentence } from '../../model/text';

/** Recent attempts: how many failed, the longest gap, and each attempt on request. */
export function BackupRuns({ runs }: { runs: BackupRun[] }) {
  const shared = useBackupStyles();
  const t = useText();
  const ahead = useContext(ServerClock);
  const age = useNow(now => formatAge(longestGapMs(runs, now + ahead), t));
  const summary = [
    t('backups.runs.summary', {
      count: runs.length,
      failed: String(runs.filter(({ state }) => state === 'failed').length),
    }),
    t('backups.runs.gap', { age }),
  ].join(' ');
  const cellsOf = (run: BackupRun) => [
    formatTime(run.startedAt),
    t(`backups.trigger.${run.trigger}`),
    run.bytes === undefined ? '' : formatBytes(run.bytes),
    [t(`backups.runs.${run.state}`), run.error && visibleSentence(run.error)]
      .filter(Boolean)
      .join(': '),
  ];
  return (
    <div>
      <p className={shared.note}>{summary}</p>
      <Collapsible show={t('backups.runs.show')} hide={t('backups.runs.hide')}>
        <SmallTable
          label={t('backups.runs.title')}
          columns={[
            t('backups.runs.started'),
            t('backups.table.trigger'),
            t('backups.table.size'),
            t('backups.runs.result'),
          ]}
          rows={runs.map(run => ({ key: run.id, cells: cellsOf(run) }))}
        />
      </Collapsible>
    </div>
  );
}
