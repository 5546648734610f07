/** What users lose if a feature fails to start. Anyone may read these sentences. */
export const FAULT_EFFECTS = {
  plugin: 'The Stateful apps plugin is disabled',
  access: 'Users can only view apps',
  ownership: 'Owners are not derived from namespaces, labels or child groups',
  'entity-links': 'New apps get no owners from the catalog',
  cluster: 'A cluster is not watched',
  'consul-access': 'The tokens of a Consul app are not used',
  token: 'A feature is disabled in one cluster',
  images: 'The defaults per image are not applied',
  create: 'Creating apps is disabled',
  repair: 'Repairs are disabled',
  backup: 'Backups are disabled',
  'backup-retention': 'No backup expires',
  'backup-size': 'Backups have the default size limit',
  snapshots: 'Scheduled snapshots are disabled',
  'snapshot-retention': 'No scheduled snapshot expires',
  'restore-tests': 'Unattended restore tests are disabled',
  'history-retention': 'No history expires',
  notifications: 'Notifications use their default settings',
  protection:
    'Protection requires its default losses, and the valid ones that you list',
  catalog: 'Components and templates in the catalog are not updated',
} as const;

export type Feature = keyof typeof FAULT_EFFECTS;

/** A feature that failed to start. */
export interface StartupFault {
  feature: string;
  /** The effect and the cause. Only for the log and the setup check. */
  message: string;
}

/** Reports a fault without its cause, which can name hosts and other teams' namespaces. */
export function summarizeFault(feature: string): string {
  const effect = FAULT_EFFECTS[feature as Feature] ?? 'A feature is disabled';
  const cause =
    feature === 'plugin'
      ? 'it failed to start'
      : 'the configuration has a mistake';
  return `${effect}, because ${cause}. An administrator can find the cause in the setup check or the backend's log.`;
}

/** Backstage's own default is `abort` too, so only the explicit setting for this plugin counts. */
const ON_FAILURE = 'backend.startup.plugins.stateful-apps.onPluginBootFailure';

/** Keeps a feature's startup failure from stopping Backstage, and records it. */
export class FaultBoundary {
  readonly faults: StartupFault[] = [];

  constructor(
    private readonly services: {
      config: { getOptional(key: string): unknown };
      logger: { error(message: string): void };
    },
  ) {}

  /** @returns `undefined` if `start` throws. */
  attempt<T>(feature: Feature, start: () => T): T | undefined {
    try {
      return start();
    } catch (error) {
      this.report(feature, error);
      return undefined;
    }
  }

  /** Rethrows the error if the company prefers a failed rollout. */
  report(feature: Feature, error: unknown): void {
    const { config, logger } = this.services;
    if (config.getOptional(ON_FAILURE) === 'abort') throw error;
    const cause = (error as Error).message || String(error);
    const message = `${FAULT_EFFECTS[feature]}: ${cause.replace(/[^.?]$/, '$&.')}`;
    this.faults.push({ feature, message });
    logger.error(message);
  }

  /** What any user may know about a feature's fault; `undefined` if it has none. */
  summaryOf(feature: Feature): string | undefined {
    return this.faults.some(it => it.feature === feature)
      ? summarizeFault(feature)
      : undefined;
  }
}
