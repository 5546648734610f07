import { AuditorService, LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  appUidOf,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  GatewayErrorReason,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';
import {
  expiredSnapshots,
  planScheduledSet,
  scheduledSetName,
  unusedSnapshots,
} from '@stateful-apps/engine/operations';
import { flushWrites } from '../../pods/flushWrites';
import { PlanInputs } from '../../status/PlanInputs';
import { InputsSource } from '../../status/sources';
import { FleetWatcher } from '../../watch/types';
import { StoredRun } from '../scheduler/BackupRuns';
import { BackupState, BackupStates } from '../scheduler/BackupStates';
import { isOfSet, RepairActivity } from '../scheduler/RepairActivity';
import { isActive, scheduleOf } from '../settings';
import { SnapshotSettings } from '../snapshotSettings';

/** The next run is minutes away, so a request that fails like this is sent once more. */
const TRANSIENT: readonly GatewayErrorReason[] = [
  'gateway-missing',
  'unreachable',
  'timeout',
  'server-error',
];

/** Creates and deletes the VolumeSnapshots of schedules. */
export class SnapshotWriter {
  constructor(
    private readonly options: {
      snapshotSettings: SnapshotSettings;
      installation: string;
      whyNotOwner?: string;
      inputs: InputsSource;
      /** Adds the pods that mount a PVC, and the PVCs that wait for a snapshot. */
      volumeFacts: PlanInputs;
      fleet: Pick<FleetWatcher, 'clusters'>;
      repairGateway: Pick<
        RepairGateway,
        'run' | 'createObject' | 'deleteObject'
      >;
      states: BackupStates;
      repairs: RepairActivity;
      auditor: AuditorService;
      logger: LoggerService;
    },
  ) {}

  /**
   * Creates the set of a claimed run, without waiting until it is ready.
   *
   * @param known - The state in which the run was found to be due.
   * @returns the name of the set, if one was taken.
   * @throws if a PVC got no snapshot.
   */
  async take(
    run: StoredRun,
    known: BackupState,
    signal: AbortSignal,
  ): Promise<string | undefined> {
    const { snapshotSettings, installation, volumeFacts, states } =
      this.options;
    const { ref, setUid, startedAt } = run;
    const set = { cluster: ref.cluster, setUid };
    const inputs = await volumeFacts.addTo(this.#inputsOf(run), {
      repair: 'snapshot-volumes',
    });
    const schedule = scheduleOf(snapshotSettings, inputs.statefulSet);
    const { action, error } = planScheduledSet(
      { ...inputs, now: startedAt },
      { installation, isDefault: schedule?.source === 'config' },
    );
    if (!action && error) throw new Error(error);
    // The intent is recorded first. A backend that read an outdated state stops here.
    const isOwn = await states.update(
      set,
      {
        set_started_at: startedAt,
        ...(action ? { open_set_run_id: run.id } : { last_error: null }),
      },
      { set_started_at: known.set_started_at },
    );
    if (!isOwn || !action) return undefined;
    const gateway = this.options.repairGateway;
    await flushWrites(action.sync, { gateway, ref, signal });
    const errors = error ? [error] : [];
    for (const manifest of action.manifests) {
      const { name } = manifest.metadata;
      const create = () =>
        gateway.createObject(snapshotRef(ref, name), manifest, { signal });
      await createWithRetry(create).catch(cause =>
        errors.push(
          `Could not create VolumeSnapshot ${name}: ${toError(cause).message}`,
        ),
      );
    }
    if (errors.length > 0) throw new Error(errors.join(' '));
    return scheduledSetName(startedAt);
  }

  /**
   * Deletes what retention does not keep. Each deletion is decided again from
   * the current state, because a restore can start meanwhile. Never rejects.
   *
   * @param stuck - The snapshots that did not become ready in time.
   */
  async prune(
    app: Pick<StoredRun, 'ref' | 'setUid'>,
    stuck: readonly VolumeSnapshotFacts[],
    signal: AbortSignal,
  ): Promise<void> {
    const warn = (error: unknown) => {
      this.options.logger.warn(
        `Could not delete expired snapshots of ${stringifyAppRef(app.ref)}.`,
        toError(error),
      );
      return [];
    };
    const deletable = () => this.#deletable(app, stuck).catch(warn);
    for (const set of new Set((await deletable()).map(it => it.set))) {
      const snapshots = (await deletable()).filter(it => it.set === set);
      if (snapshots.length > 0)
        await this.#delete(app.ref, snapshots, signal).catch(warn);
    }
  }

  async #delete(
    ref: AppRef,
    snapshots: readonly VolumeSnapshotFacts[],
    signal: AbortSignal,
  ): Promise<void> {
    const { repairGateway, auditor } = this.options;
    const event = await auditor.createEvent({
      eventId: 'app-backup',
      severityLevel: 'medium',
      meta: {
        actionType: 'expire',
        app: { ...ref },
        snapshots: snapshots.map(it => it.name),
        trigger: 'schedule',
      },
    });
    try {
      for (const { name, uid } of snapshots)
        await repairGateway.deleteObject(snapshotRef(ref, name), {
          uid,
          signal,
        });
    } catch (error) {
      await event.fail({ error: toError(error) });
      throw error;
    }
    await event.success();
  }

  async #deletable(
    app: Pick<StoredRun, 'ref' | 'setUid'>,
    stuck: readonly VolumeSnapshotFacts[],
  ): Promise<VolumeSnapshotFacts[]> {
    const { snapshotSettings, installation, repairs, volumeFacts, fleet } =
      this.options;
    const { cluster, namespace } = app.ref;
    const running = await repairs.running();
    if (running.some(it => isOfSet(it, { cluster, setUid: app.setUid })))
      return [];
    const inputs = await volumeFacts.addTo(this.#inputsOf(app), {
      repair: 'delete-snapshot',
      snapshot: '',
    });
    const schedule = scheduleOf(snapshotSettings, inputs.statefulSet);
    if (!isActive(schedule)) return [];
    const mayExpire = !schedule.error && !this.options.whyNotOwner;
    const expired = expiredSnapshots(inputs, {
      installation,
      retention: mayExpire ? snapshotSettings.retention : undefined,
      stuck: stuck.map(it => it.uid),
    });
    if (expired.length === 0) return [];
    const store = fleet.clusters().get(cluster)?.watcher?.store;
    if (!store) return [];
    const templates = [...store.all('statefulsets')].flatMap(it =>
      it.namespace === namespace ? it.claimTemplates : [],
    );
    return unusedSnapshots(inputs, expired, templates);
  }

  #inputsOf({ ref, setUid }: Pick<StoredRun, 'ref' | 'setUid'>): AppInputs {
    const inputs = this.options.inputs.inputsOf(ref);
    if (inputs && appUidOf(inputs.statefulSet) === setUid) return inputs;
    throw new Error('The StatefulSet was deleted or recreated meanwhile.');
  }
}

async function createWithRetry(create: () => Promise<unknown>): Promise<void> {
  try {
    await create();
  } catch (error) {
    if (!(error instanceof GatewayError && TRANSIENT.includes(error.reason)))
      throw error;
    await create().catch(again => {
      // A conflict shows that the first request arrived.
      if (again.reason !== 'conflict') throw again;
    });
  }
}

/** With `app`, the gateway allows the write only for a PVC of that app. */
function snapshotRef({ cluster, namespace, name: app }: AppRef, name: string) {
  return {
    cluster,
    namespace,
    app,
    name,
    resource: 'volumesnapshots' as const,
  };
}
