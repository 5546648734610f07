import { RestoreTestRecord } from '@stateful-apps/backstage-plugin-common';
import { RestoreTestsApi } from '../../api/StatefulAppsApi';
import { resultOf } from '../protection/testModel';
import { csvOf } from './csv';

const YEAR_MS = 366 * 24 * 3_600_000;

/** The headers are not translated, because scripts read them. */
const COLUMNS: Record<string, (record: RestoreTestRecord) => unknown> = {
  cluster: it => it.cluster,
  namespace: it => it.namespace,
  name: it => it.name,
  ordinal: it => it.test.ordinal,
  result: it => resultOf(it.test),
  code: it => it.test.code,
  reason: it => it.test.reason,
  engine: it => it.test.engine,
  trigger: it => it.test.trigger,
  copy: it => it.test.copy,
  takenAt: it => it.test.takenAt,
  startedAt: it => it.test.startedAt,
  finishedAt: it => it.test.finishedAt,
  usableSeconds: it => it.test.usableSeconds,
  tables: it => it.test.counts?.tables,
  rows: it => it.test.counts?.rows,
  keys: it => it.test.counts?.keys,
  files: it => it.test.counts?.files,
  bytes: it => it.test.counts?.bytes,
  startedBy: it => it.test.startedBy,
  acceptedBy: it => it.test.acceptedBy,
  id: it => it.test.id,
};

/** The restore tests of the year before `now`. */
export function testsCsv(
  api: Pick<RestoreTestsApi, 'listAll'>,
  now: number,
): Promise<string> {
  const since = new Date(now - YEAR_MS).toISOString();
  return csvOf(COLUMNS, cursor => api.listAll({ since, limit: 500, cursor }));
}
