import { Config } from '@backstage/config';
import {
  RecoveryCheckView,
  SetupView,
} from '@stateful-apps/backstage-plugin-common';
import {
  findConfigProblems,
  StartupFault,
  summarizeFault,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayCluster } from '@stateful-apps/backstage-plugin-node';
import {
  assessSetup,
  SetupClusterFacts,
  SetupFacts,
} from '@stateful-apps/engine/setup';
import { Knex } from 'knex';
import { AppOwners } from '../auth/owners';
import { storeError } from '../consulBackups/repository/BackupFiles';
import { BackupStorage } from '../consulBackups/repository/createBackupStorage';
import { BackupSettings } from '../protection/settings';
import {
  readSnapshotSettings,
  SnapshotSettings,
} from '../protection/snapshotSettings';
import { CreateSettings } from '../create/settings';
import { mapLimited } from '../lib/async';
import { isoTime } from '../lib/clock';
import { isTemporary, isSqlite } from '../lib/database/openDatabase';
import { RepairSettings } from '../lib/repairSettings';
import { AlertDelivery } from '../notifications/AlertDelivery';
import { RecoveryChecks } from '../operations/recovery/RecoveryChecks';
import { readNamespaces } from '../watch/DefaultFleetWatcher';
import { readWatchScope } from '../watch/watchScope';
import { checkCluster, ClusterCheckOptions } from './checkCluster';
import { checkStore } from './checkStore';
import { singleFlight, TimeBudget } from './limits';
import { settingWarnings } from './settingWarnings';

/** Reverse proxies commonly close a request after 60 s. */
const RUN_MS = 50_000;
const CLUSTER_MS = 25_000;
const CONCURRENT_CLUSTERS = 16;
/** Further apps of a cluster report their last recovery check. */
const FRESH_RECOVERIES = 20;
const CONCURRENT_RECOVERIES = 4;

type Storage = Pick<BackupStorage, 'store' | 'storeError' | 'storeWarnings'>;

interface Options extends ClusterCheckOptions {
  createSettings: CreateSettings;
  repairSettings: RepairSettings;
  backupSettings: BackupSettings;
  snapshotSettings?: SnapshotSettings;
  whyNotOwner?: string;
  /** Absent if backups are disabled. */
  storage?: Storage;
  owners?: Pick<AppOwners, 'listUnowned' | 'listMissing'>;
  delivery?: Pick<AlertDelivery, 'gather'>;
  recoveryChecks?: RecoveryChecks;
  faults?: readonly StartupFault[];
  knex: Knex;
  config: Config;
}

/** Tests the installation from this backend replica. */
export class SetupChecker {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /** @param access - what restricts users, as the caller's decisions show it. */
  async run(access?: SetupFacts['access']): Promise<SetupView> {
    return assessSetup({ ...(await this.#gatherOnce()), access });
  }

  /** Callers that overlap share one run. No result is kept afterwards. */
  readonly #gatherOnce = singleFlight(() => this.#gather());

  /** A hung volume blocks a thread for each write, so no second one is started. */
  readonly #testStore = singleFlight(checkStore);

  async #gather(): Promise<SetupFacts> {
    const { clock, config, storage, owners, faults = [] } = this.#options;
    const { createSettings, repairSettings, backupSettings } = this.#options;
    const now = isoTime(clock);
    const budget = new TimeBudget(clock, RUN_MS);
    const feature = (section: string, off: string | undefined) => ({
      isRequested:
        faults.some(it => summarizeFault(it.feature) === off) ||
        config.getOptionalBoolean(`statefulApps.${section}.enabled`) === true,
      off,
    });
    const [clusters, database, store, unowned, missing, alerts] =
      await Promise.all([
        this.#checkClusters(budget),
        this.#checkDatabase(budget),
        storage && this.#checkStore(storage, budget),
        owners && budget.attempt(() => owners.listUnowned()),
        owners && budget.attempt(() => owners.listMissing()),
        this.#options.delivery?.gather(),
      ]);
    return {
      now,
      isUnconfigured: !config.has('statefulApps'),
      unowned: unowned && (unowned.value ?? 'unknown'),
      missingOwners: missing && (missing.value ?? 'unknown'),
      features: {
        create: feature('create', createSettings.off),
        repair: feature('repair', repairSettings.off),
        backup: feature('backups', backupSettings.disabled),
        snapshots: feature('snapshots', this.#whyNoSnapshots()),
      },
      ...clusters,
      database,
      store,
      alerts,
    };
  }

  #whyNoSnapshots(): string | undefined {
    const { config, repairSettings } = this.#options;
    try {
      return readSnapshotSettings(config, repairSettings).disabled;
    } catch (error) {
      return (error as Error).message;
    }
  }

  async #checkClusters(
    budget: TimeBudget,
  ): Promise<
    Pick<
      SetupFacts,
      'clusters' | 'gatewayFailure' | 'configProblems' | 'configWarnings'
    >
  > {
    const { gateway, config, faults = [] } = this.#options;
    const { value: listed, failure } = await budget.attempt(signal =>
      gateway.listClusters({ signal }),
    );
    const names = listed?.map(({ name }) => name);
    const problems = findConfigProblems(config.getOptional(), names);
    return {
      gatewayFailure: failure,
      configWarnings: [
        ...problems.filter(it => it.isWarning).map(it => it.message),
        ...settingWarnings(this.#options),
      ],
      // The gateway can run in another backend, with a config of its own.
      configProblems: [
        ...[...faults, ...(listed?.[0]?.faults ?? [])].map(it => it.message),
        ...problems.filter(it => !it.isWarning).map(it => it.message),
        ...(listed ?? []).flatMap(({ configProblems = [] }) => configProblems),
      ],
      clusters: await mapLimited(listed ?? [], CONCURRENT_CLUSTERS, cluster =>
        this.#checkCluster(cluster, budget.part(CLUSTER_MS)),
      ),
    };
  }

  async #checkCluster(
    cluster: GatewayCluster,
    budget: TimeBudget,
  ): Promise<SetupClusterFacts> {
    const { config, createSettings, repairSettings, backupSettings } =
      this.#options;
    const { name, readable, message = 'It has no credential.' } = cluster;
    const watched = readWatchScope(config);
    if (watched && !watched.has(name)) return { name, type: 'unwatched' };
    if (!readable) return { name, type: 'unreadable', message };
    if (budget.leftMs <= 0) return { name, type: 'out-of-time' };
    const create = createSettings.clusters.get(name);
    const scope = {
      watched: watched?.get(name),
      fallback: readNamespaces(config).get(name) ?? [],
      writes: {
        create: create?.namespaces,
        repair: repairSettings.clusters.get(name),
        backup: backupSettings.clusters.get(name),
      },
      createNamespaces: create?.createNamespaces === true,
      schedulesSnapshots: !this.#whyNoSnapshots(),
    };
    const facts = await checkCluster(this.#options, cluster, scope, budget);
    return facts.type === 'checked'
      ? { ...facts, recoveries: await this.#checkRecoveries(name, budget) }
      : facts;
  }

  async #checkRecoveries(
    cluster: string,
    budget: TimeBudget,
  ): Promise<Array<RecoveryCheckView & { app: string }>> {
    const { recoveryChecks: checks } = this.#options;
    if (!checks) return [];
    const refs = () =>
      checks
        .covered()
        .map(it => it.view.ref)
        .filter(it => it.cluster === cluster);
    await mapLimited(
      refs().slice(0, FRESH_RECOVERIES),
      CONCURRENT_RECOVERIES,
      ref => budget.attempt(() => checks.run(ref)),
    );
    return refs()
      .map(ref => ({ ...checks.get(ref), app: `${ref.namespace}/${ref.name}` }))
      .sort((a, b) => a.app.localeCompare(b.app));
  }

  async #checkDatabase(budget: TimeBudget): Promise<SetupFacts['database']> {
    const { knex } = this.#options;
    const { value, failure } = await budget.attempt(async () => {
      // A table of the plugin, so that skipped migrations show too.
      await knex('repairs').first('id');
      if (await isTemporary(knex)) return 'temporary' as const;
      return isSqlite(knex) ? ('file' as const) : ('server' as const);
    });
    return { kind: value, failure };
  }

  async #checkStore(
    storage: Storage,
    budget: TimeBudget,
  ): Promise<SetupFacts['store']> {
    const { store, storeError: message } = storage;
    if (message) {
      return { location: store.location, failure: { message }, warnings: [] };
    }
    const [{ failure }, warnings] = await Promise.all([
      budget.attempt(signal => this.#testStore(store, signal)),
      budget.attempt(() => storage.storeWarnings()),
    ]);
    return {
      location: store.location,
      failure:
        failure?.reason === 'timeout'
          ? storeError(store, 'reach', failure)
          : failure,
      warnings: warnings.value ?? [
        'Whether all backend replicas share the store is unknown, because the database did not respond.',
      ],
    };
  }
}
