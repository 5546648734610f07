import { AuthService } from '@backstage/backend-plugin-api';
import {
  ConflictError,
  NotAllowedError,
  ServiceUnavailableError,
} from '@backstage/errors';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  AppManifests,
  AppRef,
  ConsulMembersView,
  ConsulVotersView,
  CreateAppRequest,
  CreateAppResult,
  CreateOptionsView,
  DeleteAppRequest,
  DeleteAppResult,
  ObjectChange,
  PreflightReport,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  formatAppName,
  matchesNamespace,
  nameObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  CreateGateway,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import {
  assessPreflight,
  judgedVersion,
  PreflightFacts,
  shrinksFirst,
} from '@stateful-apps/engine/create';
import { DeletedApps } from '../deletedApps/DeletedApps';
import { Clock } from '../lib/clock';
import { CallOptions } from '../lib/http';
import { ClaimRecords } from '../records/ClaimRecords';
import { AppStore } from '../status/AppStore';
import { InputsSource } from '../status/sources';
import { snapshotsNamedAfter } from '../status/unclaimed';
import { FleetWatcher, WatchedCluster } from '../watch/types';
import {
  fetchConsulMembers,
  fetchConsulVoters,
  ServerCommandRequest,
} from './consulMembers';
import { deleteApp } from './deleteApp';
import { describeChoices } from './describeChoices';
import { LastSettings } from './LastSettings';
import { listTargets } from './listTargets';
import { PreparedRequest, prepareRequest } from './preflight/prepareRequest';
import { NamespaceFilter, UnparsedAppRequest } from './requests';
import { RunningOperations } from './RunningOperations';
import { CreateSettings } from './settings';
import { OutdatedFailure } from './write/errors';
import {
  afterShrinking,
  freeRollout,
  onlyScaled,
  RolloutRepairs,
} from './write/rollout';
import { writeApp } from './writeApp';

/** Each server that becomes available changes the StatefulSet's status once. */
const MAX_ATTEMPTS = 3;

/**
 * Gathers facts, runs the preflight and writes. Preflight refusals and failed
 * writes are results, not errors. Its routes check permissions and audit.
 */
export class AppCreationService {
  /** Apps that this process is writing. */
  readonly #busy = new Set<string>();

  constructor(
    private readonly options: {
      gateway: CreateGateway;
      fleet: Pick<FleetWatcher, 'clusters' | 'listed'>;
      settings: CreateSettings;
      /** The source of keys and tokens. */
      crypto: Crypto;
      clock: Clock;
      inputs: InputsSource;
      store: Pick<AppStore, 'get'>;
      catalog: CatalogService;
      auth: AuthService;
      repairer: RolloutRepairs;
      operations?: RunningOperations;
      claimRecords?: ClaimRecords;
      lastSettings?: LastSettings;
      deleted?: Pick<DeletedApps, 'remainsAfter'>;
    },
  ) {}

  async createOptions(
    {
      creatable = () => true,
      permitted = [],
    }: { creatable?: NamespaceFilter; permitted?: string[] },
    { signal }: CallOptions,
  ): Promise<CreateOptionsView> {
    const { settings, fleet, gateway } = this.options;
    const { targets, message } = listTargets(settings, fleet, {
      creatable,
      permitted,
    });
    const clusters = await Promise.all(
      targets.map(choice =>
        describeChoices({
          ...choice,
          gateway,
          watched: this.#watched(choice.cluster),
          signal,
        }),
      ),
    );
    return { clusters, ...(message && { message }) };
  }

  async preflight(
    appRequest: UnparsedAppRequest,
    { signal }: CallOptions,
  ): Promise<PreflightReport> {
    const { facts } = await this.#gather(appRequest.read(), appRequest, signal);
    return (await decide(appRequest, facts)).preflight;
  }

  /** Creates the app, or updates it to match the request. */
  async create(
    { dryRun, ...appRequest }: UnparsedAppRequest & { dryRun: boolean },
    call: CallOptions,
  ): Promise<CreateAppResult> {
    const { operations, gateway, crypto, clock, store } = this.options;
    const request = appRequest.read();
    const { ref } = request;
    const { signal } = call;
    if (!dryRun && (await operations?.find(ref))) {
      const trial = await this.create({ ...appRequest, dryRun: true }, call);
      const isUnchanged = trial.changes.every(it =>
        ['unchanged', 'kept'].includes(it.change),
      );
      if (trial.outcome === 'done' && isUnchanged) return { ...trial, dryRun };
      await operations?.requireNone(ref, signal);
    }
    const attempt = async (hasShrunk: boolean): Promise<CreateAppResult> => {
      const { facts, manifests, app } = await this.#gather(
        request,
        appRequest,
        signal,
        hasShrunk,
      );
      const { preflight, mark } = await decide(appRequest, facts);
      if (!preflight.allowed)
        return {
          dryRun,
          outcome: 'refused',
          preflight,
          changes: [],
          notes: [],
        };
      // The preflight takes a while, and did not account for an operation that was approved meanwhile.
      if (!dryRun && (await operations?.find(ref))) {
        await operations?.requireNone(ref, signal);
        return attempt(hasShrunk);
      }
      const isStaged = app && !dryRun && !hasShrunk && shrinksFirst(facts);
      const written = await writeApp({
        gateway,
        crypto,
        clock,
        ref,
        manifests: mark(isStaged ? onlyScaled(facts, app) : manifests),
        namespaceMissing: facts.namespace.state === 'missing',
        running: mayRun(facts),
        judgedVersion: judgedVersion(facts),
        dryRun,
        signal,
      });
      const { options } = facts.request;
      const result = {
        ...written,
        preflight,
        ...(options.kind === 'consul' && {
          security: { tls: options.tls, acls: options.acls },
        }),
      };
      if (dryRun || written.outcome !== 'done') return result;
      const waiting = {
        store,
        clock,
        call,
      };
      if (isStaged)
        return afterShrinking(result, facts, waiting, () =>
          repeatIfOutdated(() => attempt(true)),
        );
      result.notes.push(
        ...(await freeRollout(facts, this.options.repairer, waiting)),
      );
      return result;
    };
    return this.#exclusively(ref, dryRun, () =>
      repeatIfOutdated(() => attempt(false)),
    );
  }

  async delete(
    { dryRun, ...request }: DeleteAppRequest & { dryRun: boolean },
    { signal, credentials }: CallOptions,
  ): Promise<DeleteAppResult> {
    const { operations, gateway, clock, claimRecords } = this.options;
    this.#requireEnabledNamespace(request.ref);
    if (!dryRun) await operations?.requireNone(request.ref, signal);
    const now = clock.now();
    const store = this.#watched(request.ref.cluster)?.watcher?.store;
    const snapshots = store && snapshotsNamedAfter(store, request.ref);
    const result = await this.#exclusively(request.ref, dryRun, () =>
      deleteApp({
        gateway,
        claimRecords,
        lastSettings: this.options.lastSettings,
        request,
        snapshots,
        dryRun,
        now,
        signal,
      }).catch(error => {
        throw toReadError(error, request.ref);
      }),
    );
    if (result.failure) return result;
    const remains = await this.options.deleted?.remainsAfter(
      request.ref,
      result.changes,
      credentials,
    );
    return { ...result, ...(remains && { remains }) };
  }

  async consulMembers(
    ref: AppRef,
    call: CallOptions,
  ): Promise<ConsulMembersView> {
    return fetchConsulMembers(this.#serverRequest(ref, call));
  }

  async consulVoters(
    ref: AppRef,
    call: CallOptions,
  ): Promise<ConsulVotersView> {
    return fetchConsulVoters(this.#serverRequest(ref, call));
  }

  #serverRequest(ref: AppRef, { signal }: CallOptions): ServerCommandRequest {
    this.#requireEnabledNamespace(ref);
    return {
      gateway: this.options.gateway,
      watched: this.#watched(ref.cluster),
      ref,
      signal,
    };
  }

  /**
   * A creation does not need this: its preflight reports a disabled namespace
   * with the other findings.
   */
  #requireEnabledNamespace({ cluster, namespace }: AppRef): void {
    if (
      matchesNamespace(
        this.options.settings.clusters.get(cluster)?.namespaces ?? [],
        namespace,
      )
    ) {
      return;
    }
    throw new NotAllowedError(
      `Managing apps is disabled in namespace ${namespace} of cluster ${cluster}. Add it to statefulApps.create.clusters.`,
    );
  }

  #watched(cluster: string): WatchedCluster | undefined {
    return this.options.fleet.clusters().get(cluster);
  }

  async #gather(
    request: CreateAppRequest,
    { readable = () => true }: UnparsedAppRequest,
    signal: AbortSignal | undefined,
    hasShrunk = false,
  ): Promise<PreparedRequest> {
    const { inputs, settings, gateway, store, catalog, auth } = this.options;
    await inputs.probeInFull?.(request.ref);
    return prepareRequest(request, {
      hasShrunk,
      lastSettings: this.options.lastSettings,
      observed: inputs.inputsOf(request.ref),
      settings,
      gateway,
      watched: this.#watched(request.ref.cluster),
      store,
      catalog,
      auth,
      readable,
      signal,
    });
  }

  /**
   * Allows one writer per app in this process, which covers double clicks.
   * Between replicas the API server decides per object: identical requests
   * change nothing, different requests converge on the next run, and keys are
   * never generated twice (see `SecretProvisioner`).
   */
  async #exclusively<T>(
    ref: AppRef,
    dryRun: boolean,
    run: () => Promise<T>,
  ): Promise<T> {
    if (dryRun) return run();
    const app = stringifyAppRef(ref);
    if (this.#busy.has(app)) {
      throw new ConflictError(
        `Another request is creating or deleting ${formatAppName(ref)}. Try again when it has finished.`,
      );
    }
    this.#busy.add(app);
    try {
      return await run();
    } finally {
      this.#busy.delete(app);
    }
  }
}

/** The preflight as this caller may see it, and the marks that the caller's objects get. */
async function decide({ admit }: UnparsedAppRequest, facts: PreflightFacts) {
  const preflight = assessPreflight(facts);
  const mark = (manifests: AppManifests) => manifests;
  return admit ? admit(facts, preflight) : { preflight, mark };
}

/**
 * Whether pods of the app may be running. True if the StatefulSet could not be
 * read.
 */
function mayRun({ objects }: PreflightFacts): boolean {
  return objects.some(
    ({ object, state }) => object.kind === 'StatefulSet' && state !== 'absent',
  );
}

/**
 * Wraps a failure to read the app's objects, which happens before any deletion.
 */
function toReadError(error: unknown, ref: AppRef): unknown {
  if (!(error instanceof GatewayError)) return error;
  return new ServiceUnavailableError(
    `Cannot read the objects of ${formatAppName(ref)}: ${error.message}`,
    error,
  );
}

/**
 * Repeats the preflight and the write if the StatefulSet changed between them.
 * Harmless status updates cause this too, such as after `minReadySeconds`.
 */
async function repeatIfOutdated(
  attempt: () => Promise<CreateAppResult>,
  attemptsLeft = MAX_ATTEMPTS,
): Promise<CreateAppResult> {
  const first = await attempt();
  const isOutdated = first.failure instanceof OutdatedFailure;
  if (!isOutdated || attemptsLeft === 1) return first;
  const next = await repeatIfOutdated(attempt, attemptsLeft - 1);
  // A refusal would claim that nothing was written.
  if (next.outcome === 'refused') return first;
  // The repeated attempt finds the objects of the first one unchanged.
  const isWritten = ({ object }: ObjectChange): boolean =>
    first.changes.some(it => nameObject(it.object) === nameObject(object));
  return {
    ...next,
    changes: [...first.changes, ...next.changes.filter(it => !isWritten(it))],
    notes: [...new Set([...first.notes, ...next.notes])],
  };
}
