import * as fc from 'fast-check';
import {
  asSentence,
  checkAppName,
  checkEntityRef,
  checkGitRef,
  checkGitRepository,
  checkHtml,
  checkImageReference,
  checkNamespaceName,
  checkObjectName,
  checkQuantity,
  checkTopologyKey,
  cleanText,
  ConsulOperation,
  detectApp,
  escapeMarkdown,
  parseBackupSchedule,
  parseGoDuration,
  parseLabelSelector,
  parseQuantity,
  parseStatefulSetAnnotation,
  pointsBackAt,
  projectObject,
  readHcl,
  redactJoinAddress,
  shellWords,
} from '../common';
import { parseLogLine } from '../logs/logs';
import { CONSUL_ENDPOINTS } from '../probe/consul/CONSUL_ENDPOINTS';
import { parseConsulAnswer } from '../probe/consul/parseConsulAnswer';
import { readTitle } from '../probe/web';

const checks = {
  checkAppName,
  checkEntityRef,
  checkGitRef,
  checkGitRepository,
  checkHtml,
  checkImageReference,
  checkNamespaceName,
  checkObjectName,
  checkQuantity,
  checkTopologyKey,
};

const LONG = 64_000;
const PARTS = 64;

/**
 * One long input may cost this many times as much as the same amount of text
 * in `PARTS` short inputs. Linear work gives 1, quadratic work gives `PARTS`.
 */
const MAX_RATIO = 12;

/** Absorbs garbage collection. Quadratic work on `LONG` characters takes seconds. */
const NOISE_MS = 100;

// prettier-ignore
const TOKENS = [
  ' ', '\n', '\t', '1', 'a', 'c', '.', '-', '/', ':', '@', ',', '=', '"', "'",
  '\\', '{', '}', '[', '(', '$(', '#', '/*', '<', '&', '*', '\u001b]', 'acl',
];

/** Repeats `unit` after `start`. The last characters make a match fail late. */
type Shape = [start: string, unit: string];

function textOf([start, unit]: Shape, length: number): string {
  return `${start}${unit.repeat(length / unit.length)} -stale!`;
}

/** CPU time, which other processes on the host do not add to. */
function cpuMs(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000;
}

function isLinear(parse: (text: string) => unknown, shape: Shape): boolean {
  const long = textOf(shape, LONG);
  const short = textOf(shape, LONG / PARTS);
  // Noise only adds time, so one good attempt is proof.
  return [1, 2, 3].some(() => {
    const whole = cpuMs(() => parse(long));
    if (whole < NOISE_MS) return true;
    const inParts = cpuMs(() => {
      for (let part = 0; part < PARTS; part += 1) parse(short);
    });
    return whole < NOISE_MS + MAX_RATIO * inParts;
  });
}

function detect(container: object, annotations?: object) {
  const consul = {
    name: 'consul',
    image: 'consul',
    args: ['agent', '-server'],
  };
  const containers = [{ ...consul, ...container }];
  return detectApp({ spec: { containers } }, annotations);
}

/** An object in which each of the space-separated keys has the text as its value. */
function fill(keys: string, text: string): Record<string, string> {
  return Object.fromEntries(keys.split(' ').map(key => [key, text]));
}

function consulAnswers(text: string): void {
  const fields = fill(
    'Name Addr Address ID Node NodeID NodeName Version LastContact LastContactThreshold latest_configuration last_contact build',
    text,
  );
  const bodies = [
    text,
    JSON.stringify(text),
    JSON.stringify([text, { ...fields, Tags: fields }]),
    JSON.stringify({
      ...fields,
      Config: fields,
      Servers: [fields],
      Stats: { raft: fields },
      DebugConfig: { RetryJoinLAN: [text] },
    }),
  ];
  for (const operation of Object.keys(CONSUL_ENDPOINTS) as ConsulOperation[]) {
    for (const body of bodies) parseConsulAnswer(operation, 200, body);
    parseConsulAnswer(operation, 500, text);
  }
}

/** Each parser, with the shapes that are hardest for it. */
const PARSERS: Array<[string, (text: string) => unknown, ...Shape[]]> = [
  ['HCL', text => readHcl([text]), ['acl', ' '], ['', 'a{b=1 ']],
  ['shell scripts', shellWords],
  [
    'arguments',
    text => detect({ args: ['agent', '-server', text] }),
    ['-hcl=acl', ' '],
    ['-hcl=ports {', ' '],
    ['-retry-join=provider=k8s', ' namespace="'],
    ['-datacenter=', 'a-'],
  ],
  ['shell flags', text => detect({ command: ['sh', text] }), ['-', 'c']],
  [
    'probes',
    text =>
      detect({ livenessProbe: { exec: { command: ['sh', '-c', text] } } }),
    ['', 'consul kv '],
  ],
  [
    'env',
    value =>
      detect({
        env: ['CONSUL_HTTP_ADDR', 'CONSUL_LOCAL_CONFIG'].map(name => ({
          name,
          value,
        })),
      }),
    ['http://', ':'],
  ],
  ['image names', image => detect({ image }), ['', '/bitnami']],
  [
    'StatefulSet annotations',
    text => {
      const annotations = fill(
        'stateful-apps.io/kind stateful-apps.io/container stateful-apps.io/port stateful-apps.io/entity',
        text,
      );
      detect({}, annotations);
      pointsBackAt({ labels: {}, annotations }, text);
    },
  ],
  ['entity annotations', parseStatefulSetAnnotation],
  ['label selectors', parseLabelSelector],
  ['log lines', parseLogLine, ['2026-01-01T00:00:00Z ', '\r']],
  [
    'events',
    text =>
      projectObject('events', {
        ...fill('message note reason', text),
        metadata: { name: 'a', namespace: 'a', uid: 'a' },
        involvedObject: { kind: 'Pod', name: 'a', uid: 'a' },
      }),
  ],
  ['Consul answers', consulAnswers, ['[{Suffrage:Voter ID:', '} {']],
  ['join addresses', text => redactJoinAddress([text]), ['', 'provider=']],
  ['durations', parseGoDuration, ['', '1']],
  ['page titles', readTitle, ['', '<title '], ['<title>', '&#1']],
  ['HTML', checks.checkHtml, ['<a href="', 'data:'], ['', '<b>']],
  ['quantities', parseQuantity, ['', '1']],
  ['schedules', parseBackupSchedule, ['', '1'], ['', '1h ']],
  ['image references', checks.checkImageReference, ['', 'a-']],
  ['Git URLs', checks.checkGitRepository, ['https://', 'a.']],
  ['entity references', checks.checkEntityRef],
  ['messages', asSentence, ['', ' '], ['', '.']],
  ['control characters', text => cleanText(text, text.length)],
  ['Markdown', escapeMarkdown, ['', ' ']],
];

describe('parsers of outside text', () => {
  const tokens = (minLength: number) =>
    fc
      .array(fc.constantFrom(...TOKENS), { minLength, maxLength: 3 })
      .map(parts => parts.join(''));

  it.each(PARSERS.map(([name, parse, ...shapes]) => ({ name, parse, shapes })))(
    'do linear work on long, repetitive $name',
    async ({ parse, shapes }) => {
      const starts = fc.constantFrom('', ...shapes.map(([start]) => start));
      await fc.assert(
        fc.property(fc.oneof(starts, tokens(0)), tokens(1), (...shape) => {
          expect(isLinear(parse, shape)).toBe(true);
        }),
        { seed: 1, numRuns: 20, examples: shapes, endOnFailure: true },
      );
    },
  );

  it.each([
    ['one long argument', { args: ['agent', '-server', 'a'.repeat(65_537)] }],
    ['many arguments', { args: ['agent', '-server', ...'a'.repeat(255)] }],
    [
      'too much text in all',
      { args: ['agent', '-server', ...Array(3).fill('a'.repeat(60_000))] },
    ],
    ['one long variable', { env: [{ name: 'A', value: 'a'.repeat(65_537) }] }],
    ['many variables', { env: Array(257).fill({ name: 'A', value: 'a' }) }],
  ])('do not conclude that ACLs are off after %s', (_, container) => {
    expect(detect({}).consul?.acl).toBe(false);
    const { consul } = detect(container);
    expect(consul?.acl).toBeUndefined();
    expect(consul?.unread).toEqual([expect.stringContaining('size limit')]);
  });
});
