import * as fc from 'fast-check';
import {
  ContainerFacts,
  insertLogEntries,
  LogEntry,
  PodFacts,
  projectObject,
} from '../common';
import {
  HeldLogEntry,
  logSourcesOf,
  parseLogLine,
  releaseLogEntries,
  whenContainerEnded,
  whyContainerEnded,
} from './logs';

const ESCAPE = String.fromCharCode(27);

/** A line that a pod wrote so many milliseconds after the hour. */
function entry(name: string, ms: number, text = ''): LogEntry {
  const time = `2026-11-22T10:00:00.${String(ms).padStart(3, '0')}000000Z`;
  return { time, pod: name, container: 'main', text };
}

function pod(ordinal: number, containers: Array<Partial<ContainerFacts>>) {
  return {
    uid: `uid-${ordinal}`,
    name: `web-${ordinal}`,
    ordinal,
    containers: containers.map(facts => ({ name: 'nginx', ...facts })),
  } as PodFacts;
}

describe('parseLogLine', () => {
  it.each([
    ['2026-11-22T10:00:00.123456789Z text', '10:00:00.123456789Z', 'text'],
    ['2026-11-22T10:00:00.5Z a  b ', '10:00:00.500000000Z', 'a  b '],
    ['2026-11-22T10:00:00Z', '10:00:00.000000000Z', ''],
    ['2026-11-22T12:30:00.000000001+02:30 x', '10:00:00.000000001Z', 'x'],
    ['2026-11-22T10:00:00Z done\r', '10:00:00.000000000Z', 'done'],
    [
      `2026-11-22T10:00:00Z ${ESCAPE}[31mlost${ESCAPE}[0m \u202eredael`,
      '10:00:00.000000000Z',
      'lost [U+202E]redael',
    ],
  ])('reads %j', (line, time, text) => {
    expect(parseLogLine(line)).toEqual({ time: `2026-11-22T${time}`, text });
  });

  it('cuts at 4096 characters, whatever they take as bytes', () => {
    for (const character of ['x', '漢']) {
      const line = `2026-11-22T10:00:00Z ${character.repeat(5_000)}`;
      const { text } = parseLogLine(line)!;
      expect(text).toHaveLength(4096);
      expect(text.endsWith(`${character}…`)).toBe(true);
    }
  });

  it("ignores the kubelet's error at the end of a stream", () => {
    for (const line of [
      'rpc error: code = NotFound',
      '',
      '2026-99-99T10:00:00+01:00 x',
    ]) {
      expect(parseLogLine(line)).toBeUndefined();
    }
  });
});

describe('releaseLogEntries', () => {
  const hold = (each: LogEntry, since: number): HeldLogEntry => ({
    entry: each,
    since,
  });

  it('waits for a pod whose lines arrive late', () => {
    const early = hold(entry('a', 10), 100);
    const late = hold(entry('b', 5), 250);
    const first = releaseLogEntries([early], { until: 90, most: 10 });
    expect(first).toEqual({ ready: [], held: [early] });
    const second = releaseLogEntries([early, late], { until: 100, most: 10 });
    expect(second).toEqual({ ready: [late.entry, early.entry], held: [] });
  });

  it('buffers no more than the limit', () => {
    const held = [3, 1, 2].map(ms => hold(entry('a', ms), 100));
    const { ready, held: left } = releaseLogEntries(held, {
      until: 0,
      most: 1,
    });
    expect(ready.map(({ time }) => time)).toEqual([
      entry('a', 1).time,
      entry('a', 2).time,
    ]);
    expect(left).toHaveLength(1);
  });

  it('loses nothing, repeats nothing, and keeps the order of each container, however late lines come', async () => {
    const pods = fc.array(
      fc.record({
        steps: fc.array(fc.integer({ min: 0, max: 30 }), { maxLength: 20 }),
        delay: fc.integer({ min: 0, max: 200 }),
      }),
      { maxLength: 5 },
    );
    await fc.assert(
      fc.property(pods, fc.integer({ min: 1, max: 80 }), (all, tick) => {
        const HOLD = 250;
        const coming = all
          .flatMap(({ steps, delay }, index) => {
            let ms = 0;
            return steps.map((step, line) => {
              ms += step;
              return hold(entry(`${index}`, ms, `${line}`), ms + delay);
            });
          })
          .sort((a, b) => a.since - b.since);
        const out: LogEntry[] = [];
        let held: HeldLogEntry[] = [];
        for (let now = 0; now < 1_500; now += tick) {
          held.push(
            ...coming.filter(({ since }) => since > now - tick && since <= now),
          );
          const released = releaseLogEntries(held, {
            until: now - HOLD,
            most: 1000,
          });
          out.push(...released.ready);
          held = released.held;
        }
        // The delays are shorter than the buffer time, so the merge is exact.
        expect(out.map(({ time }) => time)).toEqual(
          coming.map(each => each.entry.time).sort(),
        );
        for (const [index, { steps }] of all.entries()) {
          const mine = out.filter(each => each.pod === `${index}`);
          expect(mine.map(({ text }) => text)).toEqual(
            steps.map((_, line) => `${line}`),
          );
        }
      }),
    );
  });
});

describe('insertLogEntries', () => {
  it('is a stable sort by time, wherever the new ones belong', async () => {
    const times = fc.array(fc.integer({ min: 0, max: 40 }), { maxLength: 30 });
    await fc.assert(
      fc.property(times, times, (known, added) => {
        const sorted = known
          .sort((a, b) => a - b)
          .map((ms, index) => entry('a', ms, `known ${index}`));
        const more = added.map((ms, index) => entry('b', ms, `new ${index}`));
        expect(insertLogEntries(sorted, more)).toEqual(
          [...sorted, ...more].sort((a, b) => a.time.localeCompare(b.time)),
        );
      }),
    );
  });
});

describe('logSourcesOf', () => {
  const pods = [
    pod(1, [
      { containerId: 'd', state: 'running', restartCount: 0 },
      { name: 'new', state: 'waiting', restartCount: 0 },
    ]),
    pod(0, [
      { name: 'clone', init: true, containerId: 'a', state: 'terminated' },
      {
        containerId: 'c',
        state: 'running',
        restartCount: 2,
        startedAt: '2026-11-22T10:00:00Z',
        lastTermination: { reason: 'OOMKilled', exitCode: 137 },
      },
    ]),
  ];

  it('names each run that has a log, in the order of ordinals', () => {
    const sources = logSourcesOf(pods, { previous: false });
    expect(
      sources.map(({ pod: name, container, isRunning }) => [
        name,
        container,
        isRunning,
      ]),
    ).toEqual([
      ['web-0', 'clone', false],
      ['web-0', 'nginx', true],
      ['web-1', 'nginx', true],
    ]);
    expect(new Set(sources.map(({ id }) => id)).size).toBe(3);
  });

  it('names the runs before the last restart', () => {
    expect(logSourcesOf(pods, { previous: true })).toEqual([
      {
        id: 'uid-0/nginx/2',
        pod: 'web-0',
        podUid: 'uid-0',
        container: 'nginx',
        isRunning: false,
      },
    ]);
  });
});

describe('whyContainerEnded', () => {
  const running = [pod(0, [{ containerId: 'a', state: 'running' }])];
  const [source] = logSourcesOf(running, { previous: false });

  it.each([
    [
      'terminated and not begun again',
      {
        containerId: 'a',
        state: 'terminated',
        reason: 'Completed',
        exitCode: 0,
      },
      'Completed, exit code 0',
    ],
    [
      'restarted',
      {
        containerId: 'b',
        state: 'running',
        lastTermination: { reason: 'Error', exitCode: 3 },
      },
      'Error, exit code 3',
    ],
    [
      'waiting to be restarted',
      {
        containerId: 'a',
        state: 'waiting',
        reason: 'CrashLoopBackOff',
        lastTermination: { exitCode: 1 },
      },
      'exit code 1',
    ],
  ] as const)('of a container that is %s', (_, facts, why) => {
    expect(whyContainerEnded([pod(0, [facts])], source)).toBe(why);
  });

  it('is not known where the pod is gone', () => {
    expect(whyContainerEnded([], source)).toBe('');
  });
});

it.each([
  ['2026-01-01T10:05:00Z', '2026-01-01T10:05:00Z'],
  ['2026-01-01T09:59:00Z', undefined],
])(
  'dates the exit of a run from 10:00 by a termination at %s',
  (finishedAt, at) => {
    const startedAt = '2026-01-01T10:00:00Z';
    const pods = [
      pod(0, [
        { containerId: 'a', startedAt, lastTermination: { finishedAt } },
      ]),
    ];
    const [source] = logSourcesOf(pods, { previous: false });
    expect(whenContainerEnded(pods, source)).toBe(at);
  },
);

it('dates the exit of an init container', () => {
  const finishedAt = '2026-11-22T09:00:00Z';
  const state = { terminated: { exitCode: 0, finishedAt } };
  const pods = [
    projectObject('pods', {
      metadata: { name: 'web-0', namespace: 'course', uid: 'a' },
      spec: { initContainers: [{ name: 'html' }], containers: [] },
      status: {
        initContainerStatuses: [{ name: 'html', containerID: 'c://1', state }],
      },
    })!,
  ];
  const [source] = logSourcesOf(pods, { previous: false });
  expect(whenContainerEnded(pods, source)).toBe(finishedAt);
});
