import { parseArgs } from 'node:util';

/** The names that `--only` accepts. */
const MEASURES = [
  'start',
  'load',
  'viewers',
  'changes',
  'failing',
  'slow',
  'other-pods',
  'patroni',
  'forecast',
  'nodes',
  'queries',
  'year',
  'snapshots',
  'idle',
  'restore-tests',
  'velero',
  'namespace',
  'scale',
  'bundle',
  'browser',
] as const;

export type Measure = (typeof MEASURES)[number];

export interface Options {
  /** StatefulSets in the cluster. */
  apps: number;
  /** How many of them run Consul and are probed. */
  consulApps: number;
  /** The most viewers of different apps. */
  viewers: number;
  /** How long the steady state is observed for each number of viewers. */
  windowSeconds: number;
  measures: ReadonlySet<Measure>;
  /** A directory for CPU profiles and heap snapshots of the backend. */
  profile?: string;
  /** Whether to rewrite docs/design/load-benchmark.md. */
  write: boolean;
}

export function parseOptions(argv: string[]): Options {
  const { values } = parseArgs({
    args: argv,
    options: {
      apps: { type: 'string', default: '1000' },
      consul: { type: 'string', default: '20' },
      viewers: { type: 'string', default: '100' },
      window: { type: 'string', default: '60' },
      only: { type: 'string' },
      profile: { type: 'string' },
      write: { type: 'boolean', default: false },
    },
  });
  if (values.write && (values.only ?? values.profile) !== undefined) {
    throw new Error(
      '--write replaces the whole table, so it needs a full run without the profiler. Remove --only and --profile.',
    );
  }
  const apps = whole(values.apps, '--apps');
  return {
    apps,
    consulApps: Math.min(apps, whole(values.consul, '--consul')),
    viewers: whole(values.viewers, '--viewers'),
    windowSeconds: whole(values.window, '--window'),
    measures: new Set(values.only?.split(',').map(measureNamed) ?? MEASURES),
    profile: values.profile,
    write: values.write,
  };
}

function measureNamed(text: string): Measure {
  const measure = MEASURES.find(name => name === text.trim().toLowerCase());
  if (!measure) {
    throw new Error(`--only takes ${MEASURES.join(', ')}, not "${text}".`);
  }
  return measure;
}

export function whole(text: string, option: string): number {
  const value = Number(text);
  if (!Number.isInteger(value) || value < 1) {
    throw new Error(`${option} takes whole numbers from 1, not "${text}".`);
  }
  return value;
}
