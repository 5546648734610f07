import { RepairRun, RepairState } from '@stateful-apps/backstage-plugin-common';
import {
  ALL_OPERATIONS,
  MemberProbe,
  ProbeErrorKind,
  StartupFault,
} from '@stateful-apps/backstage-plugin-common/internal';
import { MetricsService } from '../context/metricsService';
import { appGauges, AppSources } from './appGauges';
import { clusterGauges } from './clusterGauges';
import { clusterAttributes, faultGauge, observeGauge } from './gauges';

// Every counter starts at 0, or Prometheus's `increase` would miss its first
// event. `satisfies` makes the compiler check that these lists are complete.
const PROBE_ERRORS = Object.keys({
  unreachable: 0,
  timeout: 0,
  refused: 0,
  unauthorized: 0,
  forbidden: 0,
  acl: 0,
  tls: 0,
  'no-leader': 0,
  malformed: 0,
  'too-large': 0,
  failed: 0,
} satisfies Record<ProbeErrorKind, 0>);

const REPAIRS = Object.keys(ALL_OPERATIONS);

const OUTCOMES = Object.keys({
  done: 0,
  stopped: 0,
  'needs-person': 0,
} satisfies Record<Exclude<RepairState, 'running'>, 0>);

export interface Metrics {
  countProbe(cluster: string, probe: Pick<MemberProbe, 'errors'>): void;
  /** Counts a repair that has ended. */
  countRepair(run: RepairRun): void;
  stop(): void;
}

/** Exports the metrics of docs/metrics.md. Without an OpenTelemetry SDK, no gauge is ever read. */
export function startMetrics(
  options: AppSources & {
    metrics: MetricsService;
    faults?: readonly StartupFault[];
  },
): Metrics {
  const { metrics, fleet, faults = [] } = options;
  const probes = metrics.createCounter('stateful_apps.probes', {
    description: 'Probes of the members of apps.',
    unit: '{probe}',
  });
  const probeErrors = metrics.createCounter('stateful_apps.probe.errors', {
    description:
      'Probes with an error, once for each type, such as timeout, acl or no-leader.',
    unit: '{probe}',
  });
  const repairs = metrics.createCounter('stateful_apps.repairs', {
    description:
      'Repairs, restores and maintenance operations, counted by the replica that ends them.',
    unit: '{repair}',
  });

  for (const repair of REPAIRS) {
    for (const outcome of OUTCOMES) repairs.add(0, { repair, outcome });
  }
  const startProbeCounters = () => {
    for (const name of fleet.clusters().keys()) {
      const cluster = clusterAttributes(name);
      probes.add(0, cluster);
      for (const kind of PROBE_ERRORS) {
        probeErrors.add(0, { ...cluster, 'error.type': kind });
      }
    }
  };
  startProbeCounters();

  const failed = faultGauge(() => [
    ...faults,
    ...[...fleet.clusters().values()].flatMap(it => it.cluster.faults ?? []),
  ]);
  const stops = [
    fleet.subscribe(({ type }) => type === 'clusters' && startProbeCounters()),
    ...[failed, ...clusterGauges(options), ...appGauges(options)].map(gauge =>
      observeGauge(metrics, gauge),
    ),
  ];
  return {
    countProbe(name, { errors }) {
      const cluster = clusterAttributes(name);
      probes.add(1, cluster);
      // A probe has several requests, which usually fail for the same reason.
      for (const kind of new Set(errors.map(error => error.kind))) {
        probeErrors.add(1, { ...cluster, 'error.type': kind });
      }
    },
    countRepair({ request, state }) {
      repairs.add(1, { repair: request.repair, outcome: state });
    },
    stop() {
      for (const stop of stops) stop();
    },
  };
}
