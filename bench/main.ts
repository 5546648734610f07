import { resolve } from 'node:path';
import { measureBrowser } from './measures/browser';
import { measureBundle } from './measures/bundle';
import { measureChanges } from './measures/changes';
import {
  addedHeapRow,
  coldStart,
  coldStartRows,
  heapWithOneApp,
  informerRows,
  measureOneNamespace,
  measureScale,
  parsingSeconds,
  settledHeap,
} from './measures/coldStart';
import { measureFailing } from './measures/failing';
import { measureForecast } from './measures/forecast';
import { measureBaselineLoad, measureLoad } from './measures/load';
import { measureNodes } from './measures/nodes';
import { measureOtherPods } from './measures/otherPods';
import { measurePatroni } from './measures/patroni';
import { measureQueries } from './measures/queries';
import { measureScheduledApps } from './measures/restoreTests';
import { measureSlowApiServer } from './measures/slowApiServer';
import { measureSnapshots } from './measures/snapshots';
import { measureVelero } from './measures/velero';
import { measureViewers } from './measures/viewers';
import { measureYear } from './measures/year';
import { Measure, Options, parseOptions } from './options';
import { toCsv, toText } from './results/format';
import { counted, judge, Result } from './results/Result';
import { write } from './results/write';
import { Rig } from './Rig';

const checkout = resolve(__dirname, '..');

/** Collects results. A step that fails is reported, and the others still run. */
class Run {
  readonly results: Result[] = [];
  readonly failedSteps: string[] = [];
  private oneAppHeap?: Promise<number>;

  constructor(readonly options: Options) {}

  includes(...measures: Measure[]): boolean {
    return measures.some(measure => this.options.measures.has(measure));
  }

  async step(name: string, work: () => Promise<Result[]>): Promise<void> {
    console.log(`# ${Math.round(process.uptime())} s: ${name}`);
    try {
      const results = await work();
      this.results.push(...results);
    } catch (error) {
      console.error(error);
      this.failedSteps.push(name);
    }
  }

  async measure(name: Measure, work: () => Promise<Result[]>): Promise<void> {
    if (this.includes(name)) await this.step(name, work);
  }

  heapWithOneApp(): Promise<number> {
    return (this.oneAppHeap ??= heapWithOneApp(this.options));
  }
}

/** The measures that share one cluster and one backend of this plugin. */
async function measureSharedBackend(run: Run, rig: Rig): Promise<Result[]> {
  const { apps } = rig.size;
  const oneAppHeap = run.includes('start', 'load')
    ? await run.heapWithOneApp()
    : NaN;
  const baseline = run.includes('load') && (await measureBaselineLoad(rig));
  const parsing = run.includes('start') ? await parsingSeconds(rig) : NaN;

  return rig.withBackend('plugin', async backend => {
    const start = await coldStart(rig, backend);
    await run.measure('start', async () => {
      const added = (await settledHeap(backend)) - oneAppHeap;
      await backend.snapshotHeap(`start-${apps}`);
      return [
        ...(await informerRows(rig, start, added)),
        ...coldStartRows(apps, start, parsing),
      ];
    });
    if (baseline) {
      await run.step('load', async () => {
        const results = await measureLoad(rig, backend, baseline);
        const heap = await backend.heapMegabytes();
        return [
          ...results,
          addedHeapRow('with a viewer', apps, heap - oneAppHeap),
          {
            id: 'B6',
            measure: 'whole backend heap',
            size: counted(apps, 'StatefulSet'),
            unit: 'MB',
            baseline: baseline.heap,
            isUnlike: true,
            plugin: heap,
          },
        ];
      });
    }
    await run.measure('changes', () => measureChanges(rig, backend));
    // Last, because the apps do not recover.
    await run.measure('failing', () => measureFailing(rig, backend));
    return [];
  });
}

async function main(): Promise<number> {
  const options = parseOptions(process.argv.slice(2));
  const { apps, consulApps } = options;
  const run = new Run(options);
  if (run.includes('start', 'load', 'changes', 'failing')) {
    await run.step(`a cluster with ${counted(apps, 'StatefulSet')}`, () =>
      Rig.with({ apps, consulApps }, options, rig =>
        measureSharedBackend(run, rig),
      ),
    );
  }
  await run.measure('viewers', () => measureViewers(options));
  await run.measure('slow', () => measureSlowApiServer(options));
  await run.measure('other-pods', () => measureOtherPods(options));
  await run.measure('patroni', () => measurePatroni(options));
  await run.measure('forecast', () => measureForecast(options));
  await run.measure('nodes', () => measureNodes(options));
  await run.measure('queries', () => measureQueries(options));
  await run.measure('year', () => measureYear(options));
  await run.measure('snapshots', () => measureSnapshots(options));
  if (run.includes('idle', 'restore-tests')) {
    await run.step('scheduled apps', () =>
      measureScheduledApps(options, run.includes('restore-tests')),
    );
  }
  await run.measure('velero', () => measureVelero(options));
  await run.measure('namespace', () => measureOneNamespace(options));
  await run.measure('scale', async () =>
    measureScale(options, await run.heapWithOneApp()),
  );
  await run.measure('bundle', async () => measureBundle(checkout));
  await run.measure('browser', () => measureBrowser(checkout));

  const results = run.results.sort((a, b) =>
    a.id.localeCompare(b.id, 'en', { numeric: true }),
  );
  console.log(`\n${toText(results)}\n\n${toCsv(results)}\n`);
  if (options.write && run.failedSteps.length === 0) {
    console.log(`# written: ${await write(checkout, results)}`);
  }
  const missed = results.filter(result => judge(result) === 'no');
  for (const { id, measure, size } of missed) {
    console.log(`missed: ${id} ${measure}, ${size}`);
  }
  for (const name of run.failedSteps) console.log(`failed: ${name}`);
  const hasFailed =
    run.failedSteps.length > 0 || missed.some(({ goal }) => goal?.required);
  return hasFailed ? 1 : 0;
}

main().then(
  code => process.exit(code),
  error => {
    console.error(error);
    process.exit(1);
  },
);
