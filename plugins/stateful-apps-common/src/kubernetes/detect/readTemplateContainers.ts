import { asInteger, asList, asName, asRecord } from '../../lib/json';
import { shellWords } from './shellWords';
import {
  baseName,
  ProbeQuestion,
  TemplateContainer,
  TemplateProbe,
} from './templateContainer';

/** Limits of a command or argument list. Anything past them is not parsed. */
const SCRIPT_LENGTH = 64 * 1024;
const MAX_WORDS = 256;
const MAX_TOTAL_LENGTH = 128 * 1024;
const MAX_VARIABLES = 256;
const SHELLS = new Set(['sh', 'bash', 'ash', 'dash']);
const SHELL_COMMAND_FLAG = /^-[abd-z]*c[a-z]*$/;

function texts(value: unknown): string[] {
  let room = MAX_TOTAL_LENGTH;
  return asList(value, MAX_WORDS).flatMap(item => {
    if (typeof item !== 'string' || room === 0) return [];
    const text = item.slice(0, Math.min(SCRIPT_LENGTH, room));
    room -= text.length;
    return text;
  });
}

function isPastLimits(value: unknown): boolean {
  const words = asList(value, MAX_WORDS + 1);
  const lengths = words.map(it => (typeof it === 'string' ? it.length : 0));
  return (
    words.length > MAX_WORDS ||
    lengths.some(length => length > SCRIPT_LENGTH) ||
    lengths.reduce((sum, length) => sum + length, 0) > MAX_TOTAL_LENGTH
  );
}

function isEnvPastLimits(value: unknown): boolean {
  const variables = asList(value, MAX_VARIABLES + 1);
  return (
    variables.length > MAX_VARIABLES ||
    variables.some(item => {
      const text = asRecord(item)?.value;
      return typeof text === 'string' && text.length > SCRIPT_LENGTH;
    })
  );
}

/** The script passed to a shell with `-c`, if any. */
function scriptIn(words: readonly string[]): string | undefined {
  if (words.length === 0 || !SHELLS.has(baseName(words[0]))) return undefined;
  const flag = words.findIndex(word => SHELL_COMMAND_FLAG.test(word));
  return flag < 0 ? undefined : words[flag + 1];
}

function commandWords(command: unknown): string[] {
  const words = texts(command);
  const script = scriptIn(words);
  return script === undefined ? words : shellWords(script);
}

function readWords(
  container: Record<string, unknown>,
): Pick<TemplateContainer, 'words' | 'wordPointers'> {
  const command = texts(container.command);
  const args = texts(container.args);
  const words = [...command, ...args];
  const script = scriptIn(words);
  if (script !== undefined) return { words: shellWords(script) };
  return {
    words,
    wordPointers: [
      ...command.map((_, index) => `command/${index}`),
      ...args.map((_, index) => `args/${index}`),
    ],
  };
}

function readProbe(
  container: Record<string, unknown>,
  name: 'readinessProbe' | TemplateProbe['probe'],
): ProbeQuestion | undefined {
  const probe = asRecord(container[name]);
  if (!probe) return undefined;
  const get = asRecord(probe.httpGet);
  const httpPath = asName(get?.path, 512);
  const httpPort =
    asInteger(get?.port) ??
    readPorts(container.ports).find(it => it.name && it.name === get?.port)
      ?.port;
  const initialDelaySeconds = asInteger(probe.initialDelaySeconds);
  return {
    words: commandWords(asRecord(probe.exec)?.command),
    ...(initialDelaySeconds && { initialDelaySeconds }),
    ...(httpPath && { httpPath }),
    ...(httpPort && {
      httpPort,
      httpScheme: get?.scheme === 'HTTPS' ? 'https' : 'http',
    }),
  };
}

function readKillingProbes(
  container: Record<string, unknown>,
): TemplateProbe[] {
  return (['livenessProbe', 'startupProbe'] as const).flatMap(name => {
    const probe = readProbe(container, name);
    return probe ? [{ probe: name, ...probe }] : [];
  });
}

function readEnv(value: unknown): Map<string, string | undefined> {
  const env = new Map<string, string | undefined>();
  for (const item of asList(value, MAX_VARIABLES)) {
    const entry = asRecord(item);
    if (typeof entry?.name !== 'string') continue;
    env.set(
      entry.name,
      typeof entry.value === 'string'
        ? entry.value.slice(0, SCRIPT_LENGTH)
        : undefined,
    );
  }
  return env;
}

function readPorts(value: unknown): TemplateContainer['ports'] {
  return asList(value, 64).flatMap(item => {
    const entry = asRecord(item);
    const port = asInteger(entry?.containerPort);
    if (port === undefined || port < 1 || port > 65535) return [];
    return [{ name: asName(entry?.name, 63), port }];
  });
}

/** The containers of a pod template, without init containers. */
export function readTemplateContainers(template: unknown): TemplateContainer[] {
  const podSpec = asRecord(asRecord(template)?.spec);
  return asList(podSpec?.containers, 64).flatMap((item, index) => {
    const container = asRecord(item);
    const name = asName(container?.name, 63);
    if (!container || !name) return [];
    const image = asName(container.image, 512) ?? '';
    const preStop = asRecord(asRecord(container.lifecycle)?.preStop);
    const readinessProbe = readProbe(container, 'readinessProbe');
    return [
      {
        name,
        image,
        imageName: baseName(image.split('@')[0]).split(':')[0],
        ...readWords(container),
        ...((isPastLimits(container.command) ||
          isPastLimits(container.args) ||
          isEnvPastLimits(container.env)) && {
          isTruncated: true,
        }),
        env: readEnv(container.env),
        ports: readPorts(container.ports),
        index,
        envIsOpen: asList(container.envFrom, 1).length > 0,
        mountPaths: asList(container.volumeMounts, 64).flatMap(
          mount => asName(asRecord(mount)?.mountPath, 256) ?? [],
        ),
        preStop: commandWords(asRecord(preStop?.exec)?.command),
        killingProbes: readKillingProbes(container),
        ...(readinessProbe && { readinessProbe }),
      },
    ];
  });
}
