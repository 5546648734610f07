import { createHash } from 'crypto';
import { parseWebPage, WebProbe } from '@stateful-apps/backstage-plugin-common';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { Clock } from '../clock/Clock';
import { isoTime } from '../clock/isoTime';
import { requestOperations } from './askOperations';
import { toProbeError } from './requestOperations';
import { ProbeTarget } from './ProbeTarget';

/** Asks one web server for its page. */
export async function probeWeb(
  gateway: Gateway,
  clock: Pick<Clock, 'now'>,
  target: ProbeTarget,
  signal: AbortSignal,
): Promise<WebProbe> {
  const about = { kind: 'web' as const, podUid: target.podUid };
  const { path = '/' } = target.endpoint;
  const operations = ['web-page'] as const;
  const [{ outcome }] = await requestOperations(
    gateway,
    target,
    operations,
    signal,
  );
  if (outcome instanceof Error) {
    const errors = [toProbeError(outcome, target, `GET ${path}`)];
    return { ...about, at: isoTime(clock), errors };
  }
  const sha256 = createHash('sha256').update(outcome.body).digest('hex');
  const facts = parseWebPage({ ...outcome, sha256, path });
  return { ...about, at: isoTime(clock), ...facts };
}
