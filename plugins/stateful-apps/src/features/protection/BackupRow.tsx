import {
  BackupsView,
  BackupView,
  Rehearsal,
} from '@stateful-apps/backstage-plugin-common';
import { useReducer } from 'react';
import { useBackupStyles } from '../../components/useBackupStyles';
import { UserLink } from '../../components/UserLink';
import { useText } from '../../hooks/useText';
import { cautionsOf, mayCompare } from '../../model/backups';
import { formatBytes, formatTime } from '../../model/format';
import { visibleSentence, visibleText } from '../../model/text';
import { PointRow } from './PointRow';
import { TestState } from './TestState';

const IN_MENU = ['compare', 'download', 'rehearse'] as const;

function Rehearsed({ state, code, restoreMs, error, note }: Rehearsal) {
  const shared = useBackupStyles();
  const t = useText();
  const took =
    restoreMs !== undefined &&
    t('backups.table.took', {
      seconds: String(Math.ceil(restoreMs / 100) / 10),
    });
  return (
    <>
      <TestState result={code && code !== 'Damaged' ? 'not-tested' : state} />{' '}
      <span className={shared.note}>
        {visibleSentence(error ?? note ?? '') || took}
      </span>
    </>
  );
}

/** A Consul backup, with the operations that the user may perform. */
export function BackupRow(props: {
  backup: BackupView;
  backups: BackupsView;
  on: Record<'restore' | (typeof IN_MENU)[number], (it: BackupView) => void>;
}) {
  const { backup, backups, on } = props;
  const { createdAt, uploadedAt, createdBy, beforeDrop, rehearsal } = backup;
  const shared = useBackupStyles();
  const t = useText();
  const [isOpen, toggle] = useReducer((was: boolean) => !was, false);
  const count = backup.counts?.keys;
  const menu = IN_MENU.filter(it =>
    it === 'compare' ? mayCompare(backups) : backups.denied[it] === undefined,
  ).map(key => ({
    key,
    label: t(
      key === 'download' ? 'backups.table.download' : `backups.action.${key}`,
    ),
    onClick: () => on[key](backup),
  }));
  const restore = {
    label: t('repair.opens', { what: t('backups.action.restore') }),
    onClick: () => on.restore(backup),
  };
  return (
    <PointRow
      toggle={{ takenAt: createdAt, isOpen, onClick: toggle }}
      what={formatTime(createdAt)}
      by={
        <>
          {uploadedAt
            ? t('backups.table.uploadedAt', { time: formatTime(uploadedAt) })
            : t(`backups.trigger.${backup.trigger}`)}
          {createdBy && (
            <div className={shared.note}>
              <UserLink user={createdBy} />
            </div>
          )}
        </>
      }
      covers={[
        count === undefined ? [] : t('protection.points.keys', { count }),
        formatBytes(backup.snapshot.bytes),
      ]
        .flat()
        .join(', ')}
      cautions={[
        ...cautionsOf(backup, backups.items, t),
        ...(beforeDrop
          ? [
              t('backups.table.drop', {
                keys: beforeDrop.keys.toLocaleString(),
              }),
            ]
          : []),
      ]}
      test={rehearsal && <Rehearsed {...rehearsal} />}
      main={backups.denied.restore === undefined ? restore : undefined}
      menu={menu}
      details={`${t('protection.points.id', { id: visibleText(backup.id) })} ${t('backups.table.explanation')}`}
    />
  );
}
