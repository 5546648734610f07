export interface KubectlWords {
  verb: string;
  namespace: string;
  operands: string[];
  /** Names omit the dashes. A flag without a value maps to `''`. */
  flags: ReadonlyMap<string, string>;
  /** The words after `--`. */
  command: string[];
}

/** Flags whose value is the next word. */
const VALUED = ['n', 'namespace', 'c', 'container', 'p', 'f', 'raw'];

/** Takes the arguments of `kubectl` apart. */
export function readKubectlWords(args: readonly string[]): KubectlWords {
  const end = args.indexOf('--');
  const words = end < 0 ? [...args] : args.slice(0, end);
  const flags = new Map<string, string>();
  const operands: string[] = [];
  while (words.length > 0) {
    const word = words.shift()!;
    const match = /^--?([a-z][\w-]*)(?:=([\s\S]*))?$/.exec(word);
    if (!match) {
      operands.push(word);
      continue;
    }
    const [, name, value] = match;
    const next = VALUED.includes(name) ? words.shift() : undefined;
    flags.set(name, value ?? next ?? '');
  }
  return {
    verb: operands.shift() ?? '',
    namespace: flags.get('n') ?? flags.get('namespace') ?? 'default',
    operands,
    flags,
    command: end < 0 ? [] : args.slice(end + 1),
  };
}
