import { appendFile, mkdir, writeFile } from 'node:fs/promises';
import { cpus, release, tmpdir, type } from 'node:os';
import { dirname, join } from 'node:path';
import { toMarkdown } from '../../bench/results/format';
import {
  CheckResult,
  LEADERLESS_SECONDS,
  RepairTimes,
  Report,
  VerdictTimes,
} from './Report';

const FILE = join('docs', 'cluster-results.md');

/** When a run began, and what was tested, as it was then. */
interface Origin {
  started: Date;
  commit: string;
}

/** Writes the result of a full run for people to read; answers its path. */
export async function writeResult(
  checkout: string,
  report: Report,
  origin: Origin,
): Promise<string> {
  const file = join(checkout, FILE);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(
    file,
    `# Results on a real cluster

${describeOrigin(origin, report)}
Made by \`npm run test:cluster -- --full\`: what the API says is compared, field by field, with what \`kubectl\` and Consul's own command line say.
What was played again since stands at the end, with its own commit.

**${report.summary}**

## How long a repair of a lost quorum takes

Seconds from the approval until the first write of a client is accepted, and is still there in the end. The scripted expert (\`bench/scripted-expert.sh\`) does what Consul's guide says, without a look at anything and without time to think. Every other time the leader is among the lost servers.

| Consul | by the plugin | by the scripted expert |
| --- | --- | --- |
${report.repairs.map(timesRow).join('\n')}

## How soon a failure has its name

Seconds from its cause until the API was seen to say so; it was asked every second or two. In brackets: for how many of them no server had known a leader.
Where nodes are stopped, the cluster gives a node up after 20 s and its pods 20 s later; with Kubernetes' defaults that takes about six minutes.

| what happens | what is said |
| --- | --- |
${report.verdicts.map(verdictsRow).join('\n')}

For how long an app was called healthy though none of its servers knew a leader. What is said next may be that it is changing.

${leaderlessTable(report.verdicts)}

## All checks

${checksTable(report)}
`,
  );
  return FILE;
}

/** Adds the result of some stages to that of the last full run, which stays as it is; answers its path. */
export async function appendResult(
  checkout: string,
  report: Report,
  origin: Origin,
): Promise<string> {
  await appendFile(
    join(checkout, FILE),
    `
## Played again

${describeOrigin(origin, report)}

**${report.summary}**

${checksTable(report)}
`,
  );
  return FILE;
}

function describeOrigin({ started, commit }: Origin, report: Report): string {
  const consul =
    [...report.consulVersions].join(' and ') || 'not asked for its version';
  const day = started.toISOString().slice(0, 10);
  const minutes = Math.round((Date.now() - started.getTime()) / 60_000);
  const machine = `${cpus().length} cores, ${type()} ${release()}`;
  return `${day}, commit ${commit}, Consul ${consul}, ${minutes} minutes, ${machine}.`;
}

function checksTable({ results }: Report): string {
  return `| check | result | seconds | remark |
| --- | --- | ---: | --- |
${results.map(row).join('\n')}`;
}

function row({ name, outcome, seconds, details }: CheckResult): string {
  const remark = details
    .join('; ')
    .replaceAll(`${tmpdir()}/`, '$TMPDIR/')
    .replaceAll('|', '\\|');
  return `| ${name} | ${outcome} | ${seconds.toFixed(1)} | ${remark} |`;
}

/** In the form of `docs/benchmarks.md`, which leaves this measure to a real cluster. */
function leaderlessTable(verdicts: readonly VerdictTimes[]): string {
  const seconds = verdicts.flatMap(({ unnoticed }) => unnoticed ?? []);
  return toMarkdown([
    {
      id: 'B10',
      measure: 'called healthy without a leader, the longest',
      size: `${seconds.length} scenarios that lose it`,
      unit: 's',
      ours: Math.max(0, ...seconds),
      goal: { kind: 'most', atMost: LEADERLESS_SECONDS },
    },
  ]);
}

function verdictsRow({ title, told }: VerdictTimes): string {
  const words = told.flatMap(({ reason, seconds, leaderless }) => {
    if (seconds === undefined) return [];
    const without =
      leaderless === undefined ? '' : ` (${leaderless.toFixed(1)})`;
    return [`${reason} ${seconds.toFixed(1)}${without}`];
  });
  return `| ${title} | ${words.join(', ')} |`;
}

function timesRow({ title, plugin, expert }: RepairTimes): string {
  const [ours, theirs] = [plugin, expert].map(seconds =>
    seconds.map(each => each.toFixed(1)).join(', '),
  );
  return `| ${title} | ${ours} | ${theirs} |`;
}
