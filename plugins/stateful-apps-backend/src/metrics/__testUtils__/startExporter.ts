import { metrics } from '@opentelemetry/api';
import { PrometheusExporter } from '@opentelemetry/exporter-prometheus';
import { MeterProvider } from '@opentelemetry/sdk-metrics';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import { freePort } from '../../gateway/__testUtils__/freePort';

type Labels = Record<string, string>;

export function readDoc(path: string): string {
  return readFileSync(join(__dirname, '../../../../../docs', path), 'utf8');
}

/** The plugin's series in one response of the exporter. */
export class Scrape {
  readonly series: Array<{ name: string; labels: Labels; value: number }>;

  constructor(text: string) {
    const lines = text.matchAll(/^(stateful_apps_\w+)(?:\{(.*)\})? (\S+)$/gm);
    this.series = [...lines].map(([, name, labels = '', value]) => ({
      name,
      labels: Object.fromEntries(
        [...labels.matchAll(/(\w+)="(.*?)"/g)].map(it => it.slice(1)),
      ),
      value: Number(value),
    }));
  }

  /** The values of all series of `stateful_apps_<name>` with these labels. */
  values(name: string, labels: Labels = {}): number[] {
    return this.series
      .filter(it => it.name === `stateful_apps_${name}`)
      .filter(it => Object.keys(labels).every(k => it.labels[k] === labels[k]))
      .map(it => it.value);
  }

  sum(name: string, labels?: Labels): number {
    return this.values(name, labels).reduce((a, b) => a + b, 0);
  }
}

export interface Exporter {
  scrape(): Promise<Scrape>;
  stop(): Promise<void>;
}

/**
 * Starts a Prometheus exporter on loopback for the backend that starts next.
 *
 * @param setup - `documented` runs the code in docs/metrics.md, and `default`
 * uses the exporter as it is shipped.
 */
export async function startExporter(
  setup: 'documented' | 'default',
): Promise<Exporter> {
  const port = await freePort();
  const started: PrometheusExporter[] = [];
  class LoopbackExporter extends PrometheusExporter {
    constructor() {
      super({ host: '127.0.0.1', port, preventServerStart: true });
      started.push(this);
    }
  }
  metrics.disable();
  if (setup === 'documented') {
    const [, code] = /```js\n(.*?)```/s.exec(readDoc('metrics.md'))!;
    compileFunction(code, ['require'])((id: string) =>
      id === '@opentelemetry/exporter-prometheus'
        ? { PrometheusExporter: LoopbackExporter }
        : require(id),
    );
  } else {
    const readers = [new LoopbackExporter()];
    metrics.setGlobalMeterProvider(new MeterProvider({ readers }));
  }
  const [exporter] = started;
  await exporter.startServer();
  return {
    async scrape() {
      const response = await fetch(`http://127.0.0.1:${port}/metrics`);
      return new Scrape(await response.text());
    },
    async stop() {
      metrics.disable();
      await exporter.shutdown();
    },
  };
}
