import { mkdtemp, rm } from 'node:fs/promises';
import { cpus, loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { whole } from '../options';
import { startChild } from '../processes/startChild';
import { percentile } from '../results/percentile';
import { Consul, consulVersion } from './Consul';
import { measureOutage } from './outage';
import { measureRestore } from './restore';
import type { BackupFigures } from './start';

const MAX_RATIO = 2;
const MAX_BLOCKED_MS = 100;
const MAX_RESTORE_MB = 100;

interface Run {
  cli: { ms: number; peakBytes: number };
  plugin: BackupFigures;
}

async function measure(megabytes: number, count: number): Promise<Run[]> {
  const directory = await mkdtemp(join(tmpdir(), 'stateful-apps-bench-'));
  let consul: Consul | undefined;
  try {
    consul = await Consul.start(directory);
    const keys = await consul.fill(megabytes * 1e6);
    const runs: Run[] = [];
    while (runs.length < count) {
      const cli = await consul.save(join(directory, 'cli.snap'));
      const plugin = await backUp(consul.url, join(directory, 'backend'));
      if (!plugin.keys || plugin.keys < keys) {
        throw new Error(`The backup has ${plugin.keys} of ${keys} keys.`);
      }
      runs.push({ cli, plugin });
      console.log(`# ${JSON.stringify({ cli, plugin })}`);
    }
    return runs;
  } finally {
    await consul?.stop();
    await rm(directory, { recursive: true, force: true });
  }
}

async function backUp(url: string, directory: string): Promise<BackupFigures> {
  const child = startChild(join(__dirname, 'start.ts'), 'backup');
  try {
    return await child.call('backUp', { url, directory });
  } finally {
    await child.stop();
    await rm(directory, { recursive: true, force: true });
  }
}

/** Prints the figures as Markdown, and returns whether both goals are reached. */
function report(runs: Run[], version: string): boolean {
  const sorted = (figure: (run: Run) => number) =>
    runs.map(figure).sort((a, b) => a - b);
  const median = (figure: (run: Run) => number) =>
    percentile(sorted(figure), 0.5);
  const highest = (figure: (run: Run) => number) => sorted(figure).at(-1)!;
  const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;
  const mib = (bytes: number) =>
    Number.isNaN(bytes) ? '-' : `${Math.round(bytes / 2 ** 20)} MiB`;

  const cliMs = median(run => run.cli.ms);
  const pluginMs = median(run => run.plugin.ms);
  const ratio = pluginMs / cliMs;
  const blockedMs = highest(run => run.plugin.blockedMs);
  const rows = [
    ['Measure', '`consul snapshot save`', 'This plugin'],
    ['---', '---:', '---:'],
    [
      `Time, median of ${runs.length}`,
      seconds(cliMs),
      `${seconds(pluginMs)} (${ratio.toFixed(2)}×)`,
    ],
    [
      'Peak memory of the process',
      mib(highest(run => run.cli.peakBytes)),
      mib(highest(run => run.plugin.peakBytes)),
    ],
    [
      'Of that, added by the backup',
      '-',
      mib(highest(({ plugin }) => plugin.peakBytes - plugin.idleBytes)),
    ],
    ['Longest event loop block', '-', `${Math.round(blockedMs)} ms`],
  ];
  print(rows, runs[0].plugin.snapshotBytes, version);
  return [
    isWithin('time relative to the CLI', ratio, MAX_RATIO),
    isWithin('event loop block in ms', blockedMs, MAX_BLOCKED_MS),
  ].every(Boolean);
}

/** Prints the memory of a restore and of its backup, and returns whether the goal is reached. */
async function reportRestore(
  megabytes: number,
  version: string,
): Promise<boolean> {
  const { backup, restore } = await measureRestore(megabytes);
  const added = ({ peakBytes, idleBytes }: BackupFigures) =>
    Math.round((peakBytes - idleBytes) / 1e6);
  const rows = [
    ['Measure', 'Peak memory added'],
    ['---', '---:'],
    ['Backup', `${added(backup)} MB`],
    ['Restore', `${added(restore)} MB`],
  ];
  print(rows, restore.snapshotBytes, version);
  return isWithin('MB added by the restore', added(restore), MAX_RESTORE_MB);
}

/** Prints the memory of many backups at once, with and without the limit on transfers. */
async function reportOutage(
  options: Parameters<typeof measureOutage>[0],
  version: string,
): Promise<void> {
  const { limited, unlimited } = await measureOutage(options);
  const cells = ({ peakBytes, idleBytes, ms }: BackupFigures) => [
    `${Math.round((peakBytes - idleBytes) / 2 ** 20)} MiB`,
    `${Math.round(ms / 1000)} s`,
  ];
  const rows = [
    [`${options.apps} backups`, 'Peak memory added', 'Time'],
    ['---', '---:', '---:'],
    ['With the limit', ...cells(limited)],
    ['Without it', ...cells(unlimited)],
  ];
  print(rows, limited.snapshotBytes, version);
}

function isWithin(measure: string, figure: number, limit: number): boolean {
  if (figure <= limit) return true;
  console.log(`missed: ${measure} is ${figure}, and the limit is ${limit}`);
  return false;
}

function print(rows: string[][], snapshotBytes: number, version: string): void {
  const conditions = [
    `Snapshot of ${Math.round(snapshotBytes / 1e6)} MB`,
    version,
    `Node.js ${process.versions.node}`,
    `${cpus().length} cores (${cpus()[0].model})`,
    `load ${loadavg()[0].toFixed(1)}`,
  ];
  console.log(`\n${conditions.join(', ')}.\n`);
  for (const row of rows) console.log(`| ${row.join(' | ')} |`);
}

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      megabytes: { type: 'string', default: '100' },
      runs: { type: 'string', default: '5' },
      'restore-megabytes': { type: 'string', default: '300' },
      apps: { type: 'string', default: '30' },
      'outage-megabytes': { type: 'string', default: '10' },
      store: { type: 'string' },
      only: { type: 'string' },
    },
  });
  const megabytes = whole(values.megabytes, '--megabytes');
  const runs = whole(values.runs, '--runs');
  const restoreMegabytes = whole(
    values['restore-megabytes'],
    '--restore-megabytes',
  );
  const outage = {
    apps: whole(values.apps, '--apps'),
    megabytes: whole(values['outage-megabytes'], '--outage-megabytes'),
    store: values.store === undefined ? undefined : JSON.parse(values.store),
  };
  const { only } = values;
  if (only !== undefined && !['save', 'restore', 'outage'].includes(only)) {
    throw new Error('--only must be save, restore or outage.');
  }
  const includes = (part: string) => only === undefined || only === part;
  const version = consulVersion();
  if (!version) {
    console.error(
      'Nothing was measured: this benchmark requires Consul 1.14 or later. Put consul on PATH, or set CONSUL to the path of the binary.',
    );
    return 1;
  }
  const reached = [
    !includes('save') || report(await measure(megabytes, runs), version),
    !includes('restore') || (await reportRestore(restoreMegabytes, version)),
  ];
  if (includes('outage')) await reportOutage(outage, version);
  return reached.every(Boolean) ? 0 : 1;
}

main().then(
  code => process.exit(code),
  error => {
    console.error(error);
    process.exit(1);
  },
);
