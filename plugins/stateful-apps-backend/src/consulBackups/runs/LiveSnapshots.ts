import { ServiceUnavailableError } from '@backstage/errors';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { survivingServers } from '@stateful-apps/engine/backups';
import { BackupGateway, OpenSnapshot } from '../../gateway/BackupGatewayClient';
import {
  isPeerChangeRefusal,
  PEER_CHANGE_MS,
} from '../../gateway/snapshotRefusal';
import { Clock, isoTime, sleep } from '../../lib/clock';
import { probeTargets } from '../../probe/probeTargets';
import { AppLookup } from '../../status/AppLookup';

/** Consul refuses snapshots briefly during an election. */
const RETRY_DELAYS_MS = [500, 1000, 2000, 4000];

const PEER_CHANGE_PAUSE_MS = 2_000;

/** Failures of one server, after which another server may still answer. */
const OF_ONE_SERVER: ReadonlySet<string> = new Set([
  'conflict',
  'not-found',
  'server-error',
  'throttled',
  'timeout',
  'unreachable',
]);

interface LiveSnapshot extends OpenSnapshot {
  /** When it was requested. Its response can arrive after writes that it lacks. */
  createdAt: string;
}

/** Snapshots of running apps. */
export class LiveSnapshots {
  constructor(
    private readonly options: {
      apps: AppLookup;
      gateway: BackupGateway;
      clock: Clock;
    },
  ) {}

  /**
   * Opens a snapshot from the leader, or with `stale` from the most up-to-date
   * survivor. Abort `signal` when done.
   *
   * @param options.onWait - Called once if a peer change delays the snapshot.
   */
  async open(
    ref: AppRef,
    options: {
      stale: boolean;
      signal: AbortSignal;
      onWait?: () => Promise<void>;
    },
  ): Promise<LiveSnapshot> {
    const { clock } = this.options;
    const { stale, signal, onWait } = options;
    let refusedAt: number | undefined;
    for (;;) {
      try {
        return await this.#openFromAny(ref, { stale, signal });
      } catch (error) {
        // Without a leader, nothing ends the refusal.
        if (stale || !isPeerChangeRefusal(error)) throw error;
        if (refusedAt === undefined) await onWait?.();
        refusedAt ??= clock.elapsed();
        if (clock.elapsed() - refusedAt >= PEER_CHANGE_MS) throw error;
      }
      await sleep(clock, PEER_CHANGE_PAUSE_MS, signal);
      signal.throwIfAborted();
    }
  }

  async #openFromAny(
    ref: AppRef,
    options: { stale: boolean; signal: AbortSignal },
  ): Promise<LiveSnapshot> {
    const { apps, gateway, clock } = this.options;
    for (let round = 0; ; round++) {
      const errors: GatewayError[] = [];
      for (const server of candidates(apps.inputsOf(ref), options.stale)) {
        try {
          const createdAt = isoTime(clock);
          const snapshot = await gateway.openSnapshot(server, options);
          return { ...snapshot, createdAt };
        } catch (error) {
          options.signal.throwIfAborted();
          const isOfOne =
            error instanceof GatewayError && OF_ONE_SERVER.has(error.reason);
          if (!isOfOne) throw error;
          // The other servers would forward the request to the same leader.
          if (!options.stale && isPeerChangeRefusal(error)) throw error;
          errors.push(error);
        }
      }
      const isTransient = errors.some(({ reason }) => reason === 'throttled');
      if (!isTransient || round === RETRY_DELAYS_MS.length) {
        throw (
          errors[0] ??
          new ServiceUnavailableError(
            `No Consul server of ${ref.name} is running. Check the app's status.`,
          )
        );
      }
      await sleep(clock, RETRY_DELAYS_MS[round], options.signal);
      options.signal.throwIfAborted();
    }
  }

  /** The current snapshot as a stream, without storing it. */
  async *read(
    ref: AppRef,
    options: { signal?: AbortSignal } = {},
  ): AsyncGenerator<Uint8Array> {
    const done = new AbortController();
    const signal = AbortSignal.any([done.signal, options.signal ?? []].flat());
    try {
      yield* (await this.open(ref, { stale: false, signal })).bytes;
    } finally {
      done.abort();
    }
  }
}

/** The servers to try, the best first. Any server forwards a request without `stale` to the leader. */
function candidates(inputs: AppInputs, stale: boolean) {
  const { ref, statefulSet, pods, probes } = inputs;
  const targets = probeTargets(ref, statefulSet, pods);
  if (stale) {
    return survivingServers(inputs).flatMap(({ ordinal }) =>
      targets.filter(({ pod }) => pod === `${ref.name}-${ordinal}`),
    );
  }
  const rank = (podUid: string) => {
    const probe = probes.get(podUid);
    if (probe?.kind !== 'consul') return 0;
    return Number(probe.raft?.state === 'Leader') + Number(!!probe.leader);
  };
  return targets.sort((a, b) => rank(b.podUid) - rank(a.podUid));
}
