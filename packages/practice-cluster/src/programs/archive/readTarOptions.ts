import { readLetters } from '../shell/readLetters';

export interface TarOptions {
  mode: 'c' | 't' | 'x';
  /** `-` for a standard stream. */
  file: string;
  directory: string;
  gzip: boolean;
  /** Files go to standard output, and not into files. */
  toOutput: boolean;
  names: string[];
}

const MODES = ['c', 't', 'x'] as const;
const VALUED = ['f', 'C'];
const KNOWN = [...MODES, ...VALUED, ...'zOvpho'];

/** Parses the arguments of `tar`, or returns an error message. */
export function readTarOptions(args: readonly string[]): TarOptions | string {
  const [first = '', ...others] = args;
  const { letters, operands: names } = readLetters(
    // The letters of the first word need no dash.
    [first.startsWith('-') ? first : `-${first}`, ...others],
    VALUED.join(''),
  );
  const unknown = [...letters.keys()].find(letter => !KNOWN.includes(letter));
  if (unknown) return `unrecognized option: ${unknown}`;
  const bare = VALUED.find(letter => letters.get(letter) === '');
  if (bare) return `option requires an argument -- '${bare}'`;
  const mode = MODES.find(letter => letters.has(letter));
  if (!mode) return 'bad option: one of -c, -t and -x';
  return {
    mode,
    file: letters.get('f') ?? '-',
    directory: letters.get('C') ?? '.',
    gzip: letters.has('z'),
    toOutput: letters.has('O'),
    names,
  };
}
