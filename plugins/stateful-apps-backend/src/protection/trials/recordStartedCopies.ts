import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { Clock, sleep } from '../../lib/clock';
import { repairDisabledReason, RepairSettings } from '../../lib/repairSettings';
import { AppStore } from '../../status/AppStore';
import { InputsSource } from '../../status/sources';
import { RestoreTrials } from './RestoreTrials';

const PAUSE_MS = 10_000;

interface Pod {
  metadata: { uid: string };
  status?: {
    phase?: string;
    containerStatuses?: Array<{ state?: { running?: { startedAt?: string } } }>;
  };
}

interface Options {
  store: Pick<AppStore, 'records'>;
  inputs: InputsSource;
  repairGateway: Pick<RepairGateway, 'getObject'>;
  trials: Pick<RestoreTrials, 'record'>;
  settings: RepairSettings;
  clock: Clock;
  logger: LoggerService;
}

/** @returns false if the copy's pod has to be read again. */
async function recordIfStarted(
  { inputs, repairGateway, trials, clock }: Options,
  ref: AppRef,
  signal: AbortSignal,
): Promise<boolean> {
  const { statefulSet, snapshots } = inputs.inputsOf(ref) ?? {};
  const claims = snapshots?.copyClaims ?? [];
  const owner = claims[0]?.owner;
  if (!statefulSet || !owner) return false;
  // An earlier app of this name can have left its copy.
  const isOwn = claims.every(
    ({ hasDataSource, creationTimestamp = '' }) =>
      hasDataSource &&
      creationTimestamp >= (statefulSet.creationTimestamp ?? ''),
  );
  if (!isOwn) return true;
  const pod = (await repairGateway.getObject(
    { ...ref, resource: 'pods', name: owner.name },
    { signal },
  )) as Pod | undefined;
  if (pod?.metadata.uid !== owner.uid || pod.status?.phase === 'Failed')
    return true;
  // The phase is also Running while a container fails to start.
  const starts = (pod.status?.containerStatuses ?? []).map(it =>
    Date.parse(it.state?.running?.startedAt ?? ''),
  );
  if (starts.length === 0 || starts.some(Number.isNaN)) return false;
  await trials.record(ref, {
    kind: 'copy',
    // A node's clock that is ahead would hide later trials.
    triedAt: new Date(Math.min(...starts, clock.now())).toISOString(),
    setUid: appUidOf(statefulSet),
  });
  return true;
}

/**
 * Records each copy of a snapshot once its pod runs, until `signal` aborts. The
 * copy's run ends before that, and the watch on pods omits temporary pods.
 */
export async function recordStartedCopies(
  options: Options,
  signal: AbortSignal,
): Promise<void> {
  const { store, settings, clock, logger } = options;
  let settled = new Set<string>();
  for (;;) {
    await sleep(clock, PAUSE_MS, signal);
    const before = settled;
    settled = new Set();
    for (const { view, statefulSet } of store.records()) {
      const copy = view.snapshots?.copy;
      if (copy?.state !== 'provisioned' || copy.problem) continue;
      if (signal.aborted || repairDisabledReason(settings, view.ref)) continue;
      const key = `${statefulSet.uid} ${copy.expiresAt}`;
      try {
        if (
          before.has(key) ||
          (await recordIfStarted(options, view.ref, signal))
        )
          settled.add(key);
      } catch (error) {
        logger.debug(
          `Cannot check whether pod ${copy.pod} has started: ${toError(error).message}`,
          { ...view.ref },
        );
      }
    }
    if (signal.aborted) return;
  }
}
