import {
  ClusterSetupView,
  connectCommand,
  describeExpiry,
  SetupCheck,
  SetupStatus,
  SetupView,
} from '../common';
import { assessAccess } from './assessAccess';
import { assessAlerts } from './assessAlerts';
import { assessClock } from './assessClock';
import { assessConsulApp } from './assessConsulApp';
import { assessCredential, NO_PROBE_TOKEN } from './assessCredential';
import { assessOwners } from './assessOwners';
import { assessPath } from './assessPath';
import { assessRecovery } from './assessRecovery';
import { assessUserAccess } from './assessUsers';
import { SetupClusterFacts, SetupFacts, SetupFeatureFacts } from './facts';
import { Finding, listSome, OUT_OF_TIME, sentence } from './findings';

/** Unknown ranks above a warning, so that it never hides behind a working setup. */
const WORST_FIRST: SetupStatus[] = [
  'failed',
  'not-tested',
  'warning',
  'passed',
  'skipped',
];

/** Turns the facts of one run into results, each with its fix. @internal */
export function assessSetup(facts: SetupFacts): SetupView {
  const { create, repair, backup, snapshots } = facts.features;
  const checks = [
    check('gateway', 'Gateway', assessGateway(facts)),
    check('config', 'Configuration', assessConfig(facts)),
    check('database', 'Database', assessDatabase(facts)),
    check('create', 'Creation', assessFeature(create)),
    check('repair', 'Repairs', assessFeature(repair)),
    check('backup', 'Backups', assessFeature(backup)),
    check('backup-store', 'Backup store', assessStore(facts.store)),
    check('snapshots', 'Scheduled snapshots', assessFeature(snapshots)),
    ...(facts.access
      ? [check('access', 'User access', assessUserAccess(facts.access))]
      : []),
    ...(facts.unowned ? [check('owners', 'Owners', assessOwners(facts))] : []),
    ...(facts.alerts
      ? [check('alerts', 'Alerts', assessAlerts(facts.alerts))]
      : []),
  ];
  const clusters = facts.clusters.map(cluster => ({
    name: cluster.name,
    checks: assessCluster(cluster, facts.now),
  }));
  const rank = (cluster: ClusterSetupView) =>
    WORST_FIRST.indexOf(worstOf(cluster.checks));
  clusters.sort((a, b) => rank(a) - rank(b));
  const status = worstOf([...checks, ...clusters.flatMap(it => it.checks)]);
  return { asOf: facts.now, status, checks, clusters };
}

function worstOf(checks: SetupCheck[]): SetupStatus {
  const has = (status: SetupStatus) => checks.some(it => it.status === status);
  return WORST_FIRST.find(has) ?? 'skipped';
}

function check(id: string, title: string, finding: Finding): SetupCheck {
  return { id, title, ...finding };
}

function assessGateway({ gatewayFailure, clusters }: SetupFacts): Finding {
  if (gatewayFailure) {
    return {
      status: 'failed',
      message: `No cluster was tested. ${sentence(gatewayFailure.message)}`,
      ...(gatewayFailure.reason !== 'gateway-missing' && {
        fix: "Check the Kubernetes plugin's log and kubernetes.clusterLocatorMethods.",
      }),
    };
  }
  if (clusters.length === 0) {
    return {
      status: 'failed',
      message:
        'The gateway responds, but the Kubernetes plugin has no cluster.',
      fix: 'Run dist-packages/connect.mjs or add a cluster to kubernetes.clusterLocatorMethods, and restart the backend.',
    };
  }
  if (clusters.every(({ type }) => type === 'unwatched')) {
    return {
      status: 'failed',
      message: 'The gateway responds, but none of its clusters is watched.',
      fix: 'Add a cluster to statefulApps.watch.clusters, or remove that setting.',
    };
  }
  const noun = clusters.length > 1 ? 'clusters' : 'cluster';
  return {
    status: 'passed',
    message: `The gateway responds and lists ${clusters.length} ${noun}.`,
  };
}

function assessConfig({
  configProblems,
  configWarnings = [],
  isUnconfigured,
}: SetupFacts): Finding {
  const problems = [...configProblems, ...configWarnings];
  if (problems.length === 0 && isUnconfigured) {
    return {
      status: 'warning',
      message: 'The backend has no statefulApps config.',
      fix: "Run dist-packages/connect.mjs. If you already have, the backend does not load app-config.stateful-apps.yaml: add that file with --config to the start command, such as the Dockerfile's CMD. Backstage ignores BACKSTAGE_ENV if the command has --config.",
    };
  }
  if (problems.length === 0) {
    return {
      status: 'passed',
      message: 'statefulApps has no unknown keys, clusters or empty tokens.',
    };
  }
  return {
    status: configProblems.length > 0 ? 'failed' : 'warning',
    message: [...new Set(problems)].map(sentence).join(' '),
    fix: 'Correct the configuration, and restart the backend.',
  };
}

function assessDatabase({ database, features }: SetupFacts): Finding {
  if (database.failure) {
    return {
      status: 'failed',
      message: `Cannot query the database: ${sentence(database.failure.message)}`,
      fix: 'Check backend.database, and that the database is running and reachable from this backend.',
    };
  }
  if (database.kind !== 'temporary') {
    return {
      status: 'passed',
      message:
        database.kind === 'file'
          ? 'The SQLite file responds. In a container, keep it on a persistent volume; the check cannot verify that.'
          : 'The database server responds.',
    };
  }
  const fix =
    'Set backend.database to a PostgreSQL server, or to a SQLite file with connection.directory.';
  if (features.repair.isRequested) {
    return {
      status: 'failed',
      message:
        'The database is in memory or embedded. Repairs and restores require a database that survives a restart.',
      fix,
    };
  }
  if (features.backup.isRequested) {
    return {
      status: 'warning',
      message:
        'The database is in memory or embedded. Backups are taken, but restoring them from Backstage requires a database that survives a restart.',
      fix,
    };
  }
  return {
    status: 'passed',
    message:
      'The temporary database responds. That is enough to view and create apps, but their history is lost at each restart.',
  };
}

function assessFeature({ isRequested, off }: SetupFeatureFacts): Finding {
  if (off === undefined) return { status: 'passed', message: 'Enabled.' };
  return { status: isRequested ? 'failed' : 'skipped', message: off };
}

function assessStore(store: SetupFacts['store']): Finding {
  if (!store) return { status: 'skipped', message: 'Backups are disabled.' };
  const { location, failure, warnings } = store;
  if (failure) return { status: 'failed', message: sentence(failure.message) };
  const worked = `Wrote, read back and deleted a test file in ${location}`;
  return {
    status: warnings.length > 0 ? 'warning' : 'passed',
    message: [worked, ...warnings].map(sentence).join(' '),
  };
}

function assessCluster(cluster: SetupClusterFacts, now: string): SetupCheck[] {
  const only = (finding: Finding) => [check('cluster', 'Cluster', finding)];
  if (cluster.type === 'out-of-time') return only(OUT_OF_TIME);
  if (cluster.type === 'unreadable') {
    return only({ status: 'failed', message: sentence(cluster.message) });
  }
  if (cluster.type === 'unwatched') {
    return only({
      status: 'skipped',
      message: 'The cluster is not in statefulApps.watch.clusters.',
    });
  }
  const credentials = cluster.credentials.flatMap(facts => {
    const { credential: id } = facts;
    const name = id[0].toUpperCase() + id.slice(1);
    const isBorrowed = id === 'probe' && !cluster.hasProbeToken;
    return [
      check(
        `${id}-credential`,
        `${name} credential`,
        isBorrowed ? NO_PROBE_TOKEN : assessCredential(facts, now),
      ),
      check(
        `${id}-rbac`,
        `${name} RBAC`,
        assessAccess(facts, isBorrowed, cluster.name),
      ),
    ];
  });
  return [
    ...credentials,
    ...assessPrometheusToken(cluster, now),
    ...assessClock(cluster.credentials),
    check('watch', 'Watches', assessWatch(cluster)),
    ...assessPaths(cluster),
    ...assessApps(cluster, now),
    ...(cluster.recoveries ?? []).map(assessRecovery),
  ];
}

type Checked = Extract<SetupClusterFacts, { type: 'checked' }>;

function assessWatch({ watch, name }: Checked): Finding {
  if (watch?.state === 'live' && watch.isLimited) {
    const command = connectCommand({ cluster: name }, '--read-all');
    return {
      status: 'passed',
      message: `All watches are live, but only in the listed namespaces. Apps elsewhere are not shown. To show them, run "${command}".`,
    };
  }
  if (watch?.state === 'live') {
    return { status: 'passed', message: 'All watches are live.' };
  }
  if (!watch || watch.state === 'loading') {
    return {
      status: 'not-tested',
      message: 'The first lists are still loading. Run the check again.',
    };
  }
  return {
    status: watch.state === 'failed' ? 'failed' : 'warning',
    message: sentence(watch.message ?? `The watches are ${watch.state}`),
    fix: 'Fix the read credential and its RBAC permissions if they failed. The backend retries on its own, which can take a few minutes.',
  };
}

function assessPaths({ paths, credentials }: Checked): SetupCheck[] {
  const probe = credentials.find(({ credential }) => credential === 'probe');
  const untested = (message: string) =>
    check('path', 'Path to pods', { status: 'not-tested', message });
  if (probe?.failure) return [untested('Requires a working probe credential.')];
  if (paths.length === 0) {
    return [
      untested(
        'No Consul or web app is known in this cluster, so there is no pod to send a request to.',
      ),
    ];
  }
  const omitted = probe?.plan.omitted ?? [];
  return [
    ...paths.map(({ namespace, requests }) =>
      check(
        `path/${namespace}`,
        `Path to pods in ${namespace}`,
        assessPath(requests),
      ),
    ),
    ...(omitted.length > 0
      ? [untested(`No request was sent to pods in ${listSome(omitted)}.`)]
      : []),
  ];
}

function assessPrometheusToken(
  { prometheusToken }: Checked,
  now: string,
): SetupCheck[] {
  if (!prometheusToken) return [];
  const { state, text } = describeExpiry(prometheusToken, Date.parse(now));
  const statuses = {
    valid: 'passed',
    expiring: 'warning',
    expired: 'failed',
  } as const;
  return [
    check('prometheus-token', 'Prometheus token', {
      status: statuses[state],
      message: `The token ${text}.`,
      ...(state !== 'valid' && {
        fix: 'Renew statefulApps.clusters[].usage.prometheus.token.',
      }),
    }),
  ];
}

function assessApps(
  { apps = [], omittedApps = [] }: Checked,
  now: string,
): SetupCheck[] {
  const checks = apps.flatMap(app => assessConsulApp(app, now));
  if (omittedApps.length === 0) return checks;
  const message = `Only the first ${apps.length} Consul apps were tested, not ${listSome(omittedApps)}.`;
  return [
    ...checks,
    check('apps', 'Other Consul apps', { status: 'not-tested', message }),
  ];
}
