import { asRecord } from '../../lib/json';
import { PatroniFacts } from '../../model';

const MAX_LENGTH = 8192;
const PRIMARY: readonly unknown[] = ['master', 'primary', 'standby_leader'];
const REPLICA: readonly unknown[] = [
  'replica',
  'demoted',
  'promoted',
  'uninitialized',
];

function stateOf(state: string): PatroniFacts['state'] {
  if (state === 'running') return state;
  if (/^(?:creating replica|initializing|running custom bootstrap)/.test(state))
    return 'cloning';
  return /^(?:re)?starting/.test(state) ? 'starting' : 'stopped';
}

const count = (value: unknown): number | undefined =>
  Number.isSafeInteger(value) && Number(value) >= 0 ? Number(value) : undefined;

/**
 * Parses Patroni's pod annotation. No text of it is kept, because it has URLs and free-form tags.
 *
 * @returns `undefined` if the annotation is not Patroni's.
 */
export function projectPatroni(annotations: unknown): PatroniFacts | undefined {
  const text = asRecord(annotations)?.status;
  if (
    typeof text !== 'string' ||
    !/"(?:conn_url|xlog_location)"/.test(text.slice(0, MAX_LENGTH))
  )
    return undefined;
  let status: Record<string, unknown>;
  try {
    status = asRecord(JSON.parse(text.slice(0, MAX_LENGTH))) ?? {};
  } catch {
    return {};
  }
  const { role, state, version, replication_state: replication } = status;
  if (typeof state !== 'string' || ![...PRIMARY, ...REPLICA].includes(role))
    return {};
  const reportsStreaming =
    replication !== undefined ||
    (typeof version === 'string' &&
      !/^(?:[012]\.|3\.0\.[0-3]\b)/.test(version));
  const { nofailover, failover_priority: priority } =
    asRecord(status.tags) ?? {};
  return {
    role: PRIMARY.includes(role) ? 'primary' : 'replica',
    state: stateOf(state),
    timeline: count(status.timeline),
    position: count(status.xlog_location),
    ...(reportsStreaming && { isStreaming: replication === 'streaming' }),
    ...(status.pause === true && { isPaused: true }),
    ...((Boolean(nofailover) || priority === 0) && { isNeverPromoted: true }),
  };
}
