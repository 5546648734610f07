import { baseName, TemplateContainer } from '../templateContainer';

const ENTRY_POINT = 'docker-entrypoint.sh';
const IMAGE_NAMES = new Set(['consul', 'consul-enterprise']);
const OFFICIAL_IMAGE =
  /^(?:docker\.io\/)?consul(?:[:@]|$)|(?:^|\/)(?:hashicorp|library)\/consul(?:-enterprise)?(?:[:@]|$)/;

/** The `CMD` of the official image. */
const DEFAULT_ARGUMENTS = ['agent', '-dev', '-client', '0.0.0.0'];

/** Flags of `consul agent`, each with its values; a flag without a value has `true`. */
export interface ConsulFlags {
  flags: ReadonlyMap<string, readonly string[]>;
  /**
   * The entrypoint's command, if Consul's entrypoint starts the agent. It adds
   * its own flags only for `agent`.
   */
  entryPoint?: 'agent' | 'consul agent';
}

/** Whether the image is a build of Consul by its name. */
export function isConsulImage(container: TemplateContainer): boolean {
  return IMAGE_NAMES.has(container.imageName);
}

/** Whether the image is HashiCorp's own, or a mirror of it. */
export function isOfficialImage({ image }: TemplateContainer): boolean {
  return OFFICIAL_IMAGE.test(image);
}

function parseFlags(words: readonly string[]): Map<string, string[]> {
  const flags = new Map<string, string[]>();
  for (const [index, word] of words.entries()) {
    if (word === ';') break;
    if (!word.startsWith('-')) continue;
    const equals = word.indexOf('=');
    const name = word
      .slice(0, equals < 0 ? undefined : equals)
      .replace(/^--?/, '');
    const next = words[index + 1];
    let value = 'true';
    if (equals >= 0) value = word.slice(equals + 1);
    else if (next !== undefined && next !== ';' && !/^[-$]/.test(next)) {
      value = next;
    }
    const values = flags.get(name) ?? [];
    values.push(value);
    flags.set(name, values);
  }
  return flags;
}

/**
 * @param before - the words before `agent`; empty if the image's default
 * entrypoint runs.
 */
function entryPointFlags(before: readonly string[]): ConsulFlags['entryPoint'] {
  const names = before.map(baseName);
  if (names.length === 0 || names.at(-1) === ENTRY_POINT) return 'agent';
  return names.includes(ENTRY_POINT) ? 'consul agent' : undefined;
}

/**
 * The flags of the `consul agent` that a container starts.
 *
 * @returns `undefined` if it starts something else.
 */
export function readConsulFlags(
  container: TemplateContainer,
): ConsulFlags | undefined {
  const words =
    container.words.length === 0 && isOfficialImage(container)
      ? DEFAULT_ARGUMENTS
      : container.words;
  for (const [index, word] of words.entries()) {
    if (word !== 'agent') continue;
    const before = index > 0 ? baseName(words[index - 1]) : undefined;
    const starts =
      before === undefined
        ? isConsulImage(container)
        : before === 'consul' || before === ENTRY_POINT;
    if (!starts) continue;
    return {
      flags: parseFlags(words.slice(index + 1)),
      entryPoint: entryPointFlags(words.slice(0, index)),
    };
  }
  return undefined;
}

/** Commands that only prepare files and variables. */
const LOCAL_COMMAND = /^(?:\[|test|cp|sed|cat|echo|mkdir|set|export)$/;
const LAUNCHERS = new Set(['exec', 'dumb-init', ENTRY_POINT, 'consul']);

/** Whether a container's command contacts nothing before its last step, which starts the agent. */
export function startsOnlyAgent({ words }: TemplateContainer): boolean {
  const commands = words
    .join('\0')
    .split(/(?:^|\0);(?=\0|$)/)
    .map(it => it.split('\0').filter(Boolean))
    .filter(it => it.length > 0);
  const last = commands.pop() ?? [];
  return (
    last.includes('agent') &&
    last
      .slice(0, last.indexOf('agent'))
      .every(it => LAUNCHERS.has(baseName(it))) &&
    commands.every(
      it => LOCAL_COMMAND.test(it[0]) || it.every(word => /^\w+=/.test(word)),
    ) &&
    // Kubernetes expands `$(NAME)`. Any other substitution runs a command.
    !words.some(it => /`|\$\((?![A-Z_\d]+\))|\/dev\/(tcp|udp)/.test(it))
  );
}
