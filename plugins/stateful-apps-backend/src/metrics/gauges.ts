import {
  FAULT_EFFECTS,
  StartupFault,
} from '@stateful-apps/backstage-plugin-common/internal';
import { MetricAttributes, MetricsService } from '../context/metricsService';

/**
 * The value of a gauge that is unknown or does not apply. NaN would be the
 * Prometheus way, but exporters that send JSON cannot encode it.
 */
export const NO_VALUE = -1;

export type Sample = [value: number, attributes?: MetricAttributes];

export interface Gauge {
  name: string;
  description: string;
  unit?: string;
  /** The last value of a series that has ended. Default: `NO_VALUE`. */
  finalValue?: number;
  /** Runs at every scrape, so it must read from memory only. */
  read(): Sample[];
}

/**
 * Reports a gauge at every collection. Returns a function that stops it.
 *
 * With cumulative temporality, the SDK repeats the last value of a series that
 * is no longer observed until the process exits. A series that has ended
 * therefore gets a final value, so that a deleted app does not keep its alert.
 */
export function observeGauge(
  metrics: MetricsService,
  { name, description, unit, finalValue = NO_VALUE, read }: Gauge,
): () => void {
  const instrument = metrics.createObservableGauge(name, { description, unit });
  let previous = new Map<string, MetricAttributes>();
  const callback: Parameters<typeof instrument.addCallback>[0] = result => {
    const current = new Map<string, MetricAttributes>();
    for (const [value, attributes = {}] of read()) {
      current.set(JSON.stringify(attributes), attributes);
      result.observe(value, attributes);
    }
    for (const [key, attributes] of previous) {
      if (!current.has(key)) result.observe(finalValue, attributes);
    }
    previous = current;
  };
  instrument.addCallback(callback);
  return () => instrument.removeCallback(callback);
}

/**
 * OpenTelemetry's attribute for a cluster. Plain `cluster` and `namespace`
 * would collide with the labels that Prometheus adds to a target.
 */
export function clusterAttributes(cluster: string): MetricAttributes {
  return { 'k8s.cluster.name': cluster };
}

/** The only gauge that a disabled plugin still reports. */
export function faultGauge(faults: () => readonly StartupFault[]): Gauge {
  return {
    name: 'stateful_apps.feature.failed',
    description: '1 if the feature failed to start, otherwise 0.',
    read() {
      const failed = new Set(faults().map(it => it.feature));
      return Object.keys(FAULT_EFFECTS).map(feature => [
        Number(failed.has(feature)),
        { feature },
      ]);
    },
  };
}
