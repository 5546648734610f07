import {
  LogEntry,
  LogStreamMessage,
  LogsView,
} from '@stateful-apps/backstage-plugin-common';
import { AppUnderTest } from '../AppUnderTest';
import { appPath } from '../backend/appPath';
import { CLUSTER } from '../backend/settings';
import { namespaceOf, refOf, Run } from '../Run';
import { eventually } from '../settle';
import { makeWhole } from './consulWhole';
import { leaveNothingOpen } from './leaveNothingOpen';
import { restartContainer } from './restartContainer';

const SECOND = 1000;
const SERVERS = ['consul-0', 'consul-1', 'consul-2'];

/**
 * Compares the merged logs of Consul's servers with each server's
 * `kubectl logs`.
 */
export async function logsRead(run: Run, app: AppUnderTest): Promise<void> {
  const namespace = namespaceOf(run, app);
  const path = `${appPath(refOf(run, app))}/logs`;
  // Service tokens may not read logs.
  const asGuest = { ...run, api: await run.api.forGuest() };
  const read = async (query = '') =>
    (await asGuest.api.get(`${path}${query}`)) as LogsView;
  await makeWhole(run, app);

  await run.report.check('logs: the lines of kubectl, by time', () =>
    eventually(20 * SECOND, async () => {
      const { entries } = await read();
      inOrder(entries);
      for (const pod of SERVERS) {
        await compare(run, namespace, pod, entries);
      }
      return `${entries.length} lines`;
    }),
  );

  await run.report.check('logs: a pod that is replaced joins, whole', () =>
    whileReplaced(asGuest, namespace, `${path}/events`, 'consul-1'),
  );

  await run.report.check('logs: those before the last restart', async () => {
    const pod = await restartWithPreviousLog(run, app);
    return eventually(20 * SECOND, async () => {
      const { entries } = await read('?previous=true');
      await compare(run, namespace, pod, entries, ['--previous']);
      return `${entries.length} lines`;
    });
  });

  await leaveNothingOpen(asGuest, 'readers of logs', `${path}/events`);
  await leaveNothingOpen(
    run,
    'followers of a log',
    `/api/kubernetes/stateful-apps-gateway/v1/clusters/${CLUSTER}/namespaces/${namespace}/pods/consul-0/containers/consul/log?follow=true&previous=false&tailLines=1`,
  );
}

/**
 * Restarts a server, and returns one whose previous container still exists. A
 * kubelet collects garbage once a minute and keeps one non-running container.
 * If the next container is just starting, it keeps that one instead.
 */
async function restartWithPreviousLog(
  run: Run,
  app: AppUnderTest,
): Promise<string> {
  for (const name of ['consul-2', 'consul-0']) {
    await makeWhole(run, app);
    const { status } = await restartContainer(run, app, name);
    if (status.containerStatuses[0].lastState.terminated) return name;
    run.report.say(`the kubelet has not kept the earlier container of ${name}`);
  }
  throw new Error('No kubelet keeps a container that has ended.');
}

/**
 * Follows the logs while a pod is replaced. Every line of the new pod must
 * arrive exactly once.
 */
async function whileReplaced(
  run: Run,
  namespace: string,
  path: string,
  pod: string,
): Promise<string> {
  const leave = new AbortController();
  const entries: LogEntry[] = [];
  const reading = (async () => {
    const messages = run.api.stream<LogStreamMessage>(path, leave.signal);
    for await (const message of messages) {
      if (message.type === 'entries') entries.push(...message.entries);
    }
  })().catch(error => {
    if (!leave.signal.aborted) throw error;
  });
  try {
    await eventually(20 * SECOND, async () => {
      if (entries.length === 0) throw new Error('No line has come.');
    });
    await run.kubectl.run(['--namespace', namespace, 'delete', 'pod', pod]);
    return await eventually(90 * SECOND, async () => {
      const mine = entries.filter(entry => entry.pod === pod);
      const notes = mine.flatMap(({ note }) => note ?? []);
      if (notes.join() !== 'ended,started') {
        throw new Error(`Told of ${pod}: ${notes.join(', ') || 'nothing'}.`);
      }
      const started = mine.findIndex(({ note }) => note === 'started');
      const since = mine.slice(started);
      const count = await compare(run, namespace, pod, since);
      if (count < 20) throw new Error(`${pod} has written ${count} lines.`);
      const [first] = await linesOf(run, namespace, pod);
      if (!first.startsWith(since[1].time)) {
        throw new Error(`Its first line is missing: ${first}`);
      }
      return `${count} lines of the new ${pod}`;
    });
  } finally {
    leave.abort();
    await reading;
  }
}

/**
 * Throws unless the plugin's lines for a pod are consecutive lines of kubectl's
 * output. Returns their count.
 */
async function compare(
  run: Run,
  namespace: string,
  pod: string,
  entries: readonly LogEntry[],
  options: string[] = [],
): Promise<number> {
  const ours = entries
    .filter(entry => entry.pod === pod && !entry.note)
    .map(({ time, text }) => plain(`${time} ${text}`));
  if (ours.length === 0) throw new Error(`There are no lines of ${pod}.`);
  const theirs = await linesOf(run, namespace, pod, options);
  const start = theirs.indexOf(ours[0]);
  for (const [index, line] of ours.entries()) {
    if (theirs[start + index] !== line) {
      throw new Error(
        `${pod}, line ${index}: ours ${line}, kubectl ${theirs[start + index]}`,
      );
    }
  }
  return ours.length;
}

async function linesOf(
  run: Run,
  namespace: string,
  pod: string,
  options: string[] = [],
): Promise<string[]> {
  const text = await run.kubectl.run([
    '--namespace',
    namespace,
    'logs',
    pod,
    '--timestamps',
    ...options,
  ]);
  return text.trimEnd().split('\n').map(plain);
}

/** Tabs are shown as a space, and spaces at the end not at all. */
function plain(line: string): string {
  return line.replace(/\t+/g, ' ').trimEnd();
}

function inOrder(entries: readonly LogEntry[]): void {
  for (const [index, { time }] of entries.entries()) {
    if (index > 0 && time < entries[index - 1].time) {
      throw new Error(`${time} comes after ${entries[index - 1].time}.`);
    }
  }
}
