import { resolvePath } from '../resolvePath';
import { expandVariable, isUnset } from './expandVariable';
import { parametersOf } from './parameters';
import { Word } from './ScriptNode';
import { ShellState } from './ShellState';
import { ShellStreams } from './ShellStreams';

/** Expands words into the fields of each. */
export function expandAll(
  shell: ShellState,
  words: Word[],
  streams: ShellStreams,
  done: (expanded: string[][]) => void,
  before: string[][] = [],
): void {
  if (before.length === words.length) return done(before);
  return expandWord(shell, words[before.length], streams, fields =>
    expandAll(shell, words, streams, done, [...before, fields]),
  );
}

/** One word may become several fields, or none. */
function expandWord(
  shell: ShellState,
  word: Word,
  streams: ShellStreams,
  done: (fields: string[]) => void,
) {
  const pieces = word.filter(it => it.kind !== 'text' || it.text !== '');
  const [only] = pieces;
  if (pieces.length === 1 && 'expression' in only && only.expression === '@') {
    done(parametersOf(shell.variables));
    return;
  }
  const fields: string[] = [];
  let field: string | undefined;
  const step = (at: number): void => {
    if (at === word.length) {
      if (field !== undefined) fields.push(field);
      return done(fields.flatMap(text => matchFiles(shell, text, word)));
    }
    const piece = word[at];
    const add = (text: string) => {
      if (piece.quoted || piece.kind === 'text') {
        field = (field ?? '') + text;
      } else {
        const [head, ...tail] = text.split(/\s+/);
        if (head !== '') field = (field ?? '') + head;
        for (const part of tail) {
          if (field !== undefined) fields.push(field);
          field = part === '' ? undefined : part;
        }
      }
      step(at + 1);
    };
    if (piece.kind === 'text') return add(piece.text);
    if (piece.kind === 'variable') {
      if (shell.refuseUnset && isUnset(piece.expression, shell.variables)) {
        const [name] = /^\w+/.exec(piece.expression) ?? [''];
        streams.stderr(`sh: ${name}: parameter not set\n`);
        shell.exitCode = 2;
        return done([]);
      }
      return add(expandVariable(piece.expression, shell.variables));
    }
    if (piece.kind === 'substitution')
      return shell.substitute(piece.script, streams, add);
    return expandWord(shell, piece.expression, streams, ([expression]) => {
      const sum = sumOf(expression, shell.variables);
      if (sum !== undefined) return add(String(sum));
      streams.stderr(
        'sh: arithmetic syntax error (only + and - are simulated)\n',
      );
      shell.exitCode = 2;
      return done([]);
    });
  };
  step(0);
}

/** An unquoted `*` in the last part of a path stands for the files that fit. */
function matchFiles(shell: ShellState, field: string, word: Word): string[] {
  const globs = word.some(
    piece => piece.kind === 'text' && !piece.quoted && piece.text === '*',
  );
  const slash = field.lastIndexOf('/');
  const pattern = field.slice(slash + 1);
  if (!globs || !pattern.includes('*')) return [field];
  const directory = slash < 0 ? '.' : field.slice(0, slash) || '/';
  const path = resolvePath(shell.workingDirectory, directory);
  if (shell.context.files.kind(path) !== 'directory') return [field];
  const fits = new RegExp(
    `^${pattern
      .split('*')
      .map(part => part.replace(/[.+?^${}()|[\]\\]/g, '\\$&'))
      .join('.*')}$`,
  );
  const names = shell.context.files
    .list(path)
    .filter(name => fits.test(name) && !name.startsWith('.'));
  return names.length > 0
    ? names.map(name => field.slice(0, slash + 1) + name)
    : [field];
}

/** The value of a `$((...))` that adds and subtracts. */
function sumOf(
  expression: string,
  variables: ReadonlyMap<string, string>,
): number | undefined {
  const text = expression.replace(/\s/g, '');
  if (!/^-?\w+([+-]\w+)*$/.test(text)) return undefined;
  return [...text.matchAll(/(-?)(\w+)/g)].reduce((sum, [, sign, term]) => {
    const value = Number(/^\d/.test(term) ? term : (variables.get(term) ?? 0));
    return sign ? sum - value : sum + value;
  }, 0);
}

/** Whether a text fits one of the patterns of a `case`, where an unquoted `*` or `?` is a wildcard. */
export function fitsPattern(
  shell: ShellState,
  text: string,
  [pattern, ...others]: Word[],
  streams: ShellStreams,
  done: (fits: boolean) => void,
): void {
  if (!pattern) return done(false);
  const pieces = pattern.map(piece => [{ ...piece, quoted: true }]);
  return expandAll(shell, pieces, streams, expanded => {
    const source = expanded.map(([value = ''], at) => {
      const isWildcard = !pattern[at].quoted && /^[*?]$/.test(value);
      return isWildcard
        ? `.${value === '*' ? '*' : ''}`
        : value.replace(/[^\w\s]/g, '\\$&');
    });
    if (new RegExp(`^${source.join('')}$`, 's').test(text)) done(true);
    else fitsPattern(shell, text, others, streams, done);
  });
}
