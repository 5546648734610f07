import { BackupView, RepairPlanView } from '../common';

/** A verified backup of `practice/course/consul`. */
export function backupView(more: Partial<BackupView> = {}): BackupView {
  const createdAt = more.createdAt ?? '2026-11-22T09:58:00Z';
  return {
    format: 1,
    id: 'backup',
    app: { cluster: 'practice', namespace: 'course', name: 'consul' },
    setUid: 'set',
    owners: ['group:default/guests'],
    trigger: 'schedule',
    createdAt,
    verifiedAt: createdAt,
    consul: { index: 812, term: 2, version: '1.22.0' },
    snapshot: { bytes: 2048, sha256: 'a'.repeat(64) },
    file: { bytes: 2304, sha256: 'b'.repeat(64), recipient: 'age1example' },
    counts: { keys: 12, tokens: 0, policies: 0, configEntries: 0 },
    ...more,
  };
}

/** A short restore plan whose prechecks pass, for tests of what displays or follows a plan. */
export function restorePlanView(
  more: Partial<RepairPlanView> = {},
): RepairPlanView {
  const now = '2026-11-22T10:02:31Z';
  return {
    id: 'read',
    asOf: now,
    madeAt: now,
    expiresAt: '2026-11-22T10:12:31Z',
    backup: backupView(),
    guards: [
      {
        guard: 'BackupCompatible',
        outcome: 'pass',
        sentence: 'The backup is from the same Consul version.',
        evidence: [],
      },
    ],
    survivors: [],
    loss: { sentence: 'Writes since the backup are lost.', atLeast: 0 },
    steps: [
      { sentence: 'Take a safety backup.', commands: [], expects: 'A backup.' },
      {
        sentence: 'Restore the snapshot.',
        commands: [],
        expects: 'The keys match.',
        isPointOfNoReturn: true,
      },
    ],
    untouched: [],
    ...more,
  };
}
