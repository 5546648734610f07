import {
  AppView,
  BackupView,
  LOSS_KINDS,
  ProtectedVolume,
  Protection,
  SnapshotView,
  SurvivingCopy,
  ToolRestore,
} from '@stateful-apps/backstage-plugin-common';
import {
  groupBy,
  setNameOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';
import { TestResult } from './testModel';

const MAX_NAMED = 3;

/** The sources of the copies that the backend takes from other tools. */
const OTHER_TOOL = /^(Velero|CronJob) /;

/** Another tool's copy. It has steps only during a loss. */
export type ToolCopy = Pick<ToolRestore, 'source' | 'takenAt' | 'claims'> &
  Partial<ToolRestore>;

/** A moment to which the app can go back. A set that is still being cut has no time. */
export type RestorePoint = { key: string; takenAt?: string } & (
  { snapshots: SnapshotView[] } | { backup: BackupView } | { tool: ToolCopy }
);

/** The time of the oldest data among these copies. */
function oldest(copies: Array<{ takenAt?: string }>): string | undefined {
  return copies
    .flatMap(it => it.takenAt ?? [])
    .sort((a, b) => Date.parse(a) - Date.parse(b))[0];
}

/** The backend reports only the copies of other tools that answer for a loss. */
function toolCopies({ restores = [], volumes = [] }: Partial<Protection>) {
  const current = volumes.flatMap(volume =>
    LOSS_KINDS.flatMap(loss => {
      const { source = '', takenAt } = volume[loss];
      return takenAt && OTHER_TOOL.test(source)
        ? { source, takenAt, claim: volume.name }
        : [];
    }),
  );
  const copies = [...groupBy(current, it => it.source)].map(
    (own): ToolCopy => ({
      source: own[0].source,
      takenAt: oldest(own)!,
      claims: [...new Set(own.map(it => it.claim))],
    }),
  );
  return [
    ...restores,
    ...copies.filter(
      it => !restores.some(({ source }) => source === it.source),
    ),
  ];
}

/** The sets of snapshots, Consul's backups and other tools' copies, newest first. */
export function restorePoints(
  { snapshots, protection }: Pick<AppView, 'snapshots' | 'protection'>,
  backups: BackupView[] = [],
): RestorePoint[] {
  const timeOf = ({ takenAt }: RestorePoint) =>
    takenAt ? Date.parse(takenAt) : Number.MAX_SAFE_INTEGER;
  return [
    ...[...groupBy(snapshots?.items ?? [], setNameOf)].map(own => ({
      key: `set/${setNameOf(own[0])}`,
      takenAt: oldest(own),
      snapshots: [...own].sort((a, b) => a.ordinal - b.ordinal),
    })),
    ...backups.map(backup => ({
      key: `backup/${backup.id}`,
      takenAt: backup.createdAt,
      backup,
    })),
    ...toolCopies(protection ?? {}).map(tool => ({
      key: `tool/${tool.source}/${tool.claims}`,
      takenAt: tool.takenAt,
      tool,
    })),
  ].sort((a, b) => timeOf(b) - timeOf(a));
}

/** What a user must know before restoring any of these snapshots. */
export function snapshotCautions(
  snapshots: SnapshotView[],
  t: Translate,
): string[] {
  const all = snapshots.flatMap(it => [
    it.state !== 'ready' && t(`volumes.snapshots.${it.state}`),
    it.isAfterLoss && t('volumes.snapshots.afterLoss'),
    it.isSuperseded && t('volumes.snapshots.superseded'),
    it.isForeign && t('volumes.snapshots.foreign'),
  ]);
  const error = snapshots.find(it => it.error)?.error;
  return [...new Set([...all, error && visibleText(error)])].flatMap(
    it => it || [],
  );
}

/** The worst test result among these snapshots, and how many have it. */
export function testOfSnapshots(
  snapshots: SnapshotView[],
  protection: Protection | undefined,
): { result: TestResult; count: number } | undefined {
  const { running, last = running } = protection?.test ?? {};
  const isDatabase = last !== undefined && last.engine !== 'files';
  const results = snapshots.map(it => {
    if (running?.copy === setNameOf(it) && running.ordinal === it.ordinal)
      return 'running';
    return it.test === 'passed' && !isDatabase ? 'readable' : it.test;
  });
  const result = (['failed', 'running', 'readable', 'passed'] as const).find(
    it => results.includes(it),
  );
  return (
    result && { result, count: results.filter(it => it === result).length }
  );
}

/** The PVCs with the same answers, each answer with the time of their oldest copy. */
export function mergeAlike(
  volumes: ProtectedVolume[],
): Array<{ names: string[]; answers: SurvivingCopy[] }> {
  const keyOf = (volume: ProtectedVolume) =>
    JSON.stringify(LOSS_KINDS.map(it => ({ ...volume[it], takenAt: 0 })));
  return [...groupBy(volumes, keyOf)].map(alike => ({
    names: alike.map(it => it.name),
    answers: LOSS_KINDS.map(loss => ({
      ...alike[0][loss],
      takenAt: oldest(alike.map(it => it[loss])),
    })),
  }));
}

/** The first few names, and how many others there are. */
export function nameSome(all: string[], t: Translate): string {
  const names = visibleText(all.slice(0, MAX_NAMED).join(', '));
  const total = String(all.length - MAX_NAMED);
  return all.length > MAX_NAMED
    ? t('protection.losses.more', { names, total })
    : names;
}
