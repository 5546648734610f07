import { metrics } from '@opentelemetry/api';
import { PrometheusExporter } from '@opentelemetry/exporter-prometheus';
import { MeterProvider } from '@opentelemetry/sdk-metrics';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import { freePort } from '../../gateway/__testUtils__/freePort';

type Labels = Record<string, string>;

const DOCS = join(__dirname, '../../../../../docs');

export function readDoc(path: string): string {
  return readFileSync(join(DOCS, path), 'utf8');
}

/** Compares a table of docs/metrics.md with these rows. `UPDATE_DOCS=1` rewrites it first. */
export function expectTable(header: string[], rows: string[][]): void {
  const table = [header, header.map(() => '---'), ...rows]
    .map(cells => `| ${cells.join(' | ')} |\n`)
    .join('');
  const pattern = new RegExp(`^\\| ${header[0]} .*\\n(?:\\|.*\\n)+`, 'm');
  if (process.env.UPDATE_DOCS === '1') {
    const page = readDoc('metrics.md').replace(pattern, () => table);
    writeFileSync(join(DOCS, 'metrics.md'), page);
  }
  expect(pattern.exec(readDoc('metrics.md'))?.[0]).toBe(table);
}

/** The plugin's series in one response of the exporter. */
export class Scrape {
  readonly series: Array<{ name: string; labels: Labels; value: number }>;
  /** The description of each metric, by name. */
  readonly help: Map<string, string>;

  constructor(text: string) {
    const help = text.matchAll(/^# HELP (stateful_apps_\w+) (.*)$/gm);
    this.help = new Map([...help].map(([, name, words]) => [name, words]));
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
