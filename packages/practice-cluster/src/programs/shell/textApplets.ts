import { createHash } from 'node:crypto';
import { ProcessContext } from '../Command';
import { Applet } from './Applet';
import { readInputs } from './readInputs';
import { readLetters } from './readLetters';

/** Lines of the files that are named, or of standard input. */
function linesOf(context: ProcessContext, names: readonly string[]): string[] {
  return readInputs(context, names).flatMap(({ bytes }) => {
    const lines = new TextDecoder().decode(bytes).split('\n');
    if (lines.at(-1) === '') lines.pop();
    return lines;
  });
}

const joined = (lines: readonly string[]) =>
  lines.map(line => `${line}\n`).join('');

const digest =
  (algorithm: string): Applet =>
  (context, operands) =>
    joined(
      readInputs(context, operands).map(({ name, bytes }) => {
        const hash = createHash(algorithm).update(bytes).digest('hex');
        return `${hash}  ${name}`;
      }),
    );

/**
 * In a basic regular expression, unescaped group, repetition and alternation
 * characters are literal.
 */
function toPattern(text: string, letters: ReadonlyMap<string, string>): RegExp {
  const flags = letters.has('i') ? 'gi' : 'g';
  if (letters.has('F')) {
    return new RegExp(text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'), flags);
  }
  const extended = letters.has('E')
    ? text
    : text.replace(/\\?[(){}+?|]/g, sign =>
        sign.length > 1 ? sign[1] : `\\${sign}`,
      );
  return new RegExp(extended, flags);
}

/** Commands that read text, or bytes, and write what they make of it. */
export const textApplets: Readonly<Record<string, Applet>> = {
  sha256sum: digest('sha256'),
  md5sum: digest('md5'),
  grep(context, words) {
    const { letters, operands } = readLetters(words, 'em');
    const pattern = toPattern(
      letters.get('e') ?? operands.shift() ?? '',
      letters,
    );
    const hits = linesOf(context, operands).filter(
      line => line.search(pattern) >= 0 !== letters.has('v'),
    );
    const shown = letters.has('o')
      ? hits.flatMap(line => line.match(pattern) ?? [])
      : hits;
    const output = letters.has('c') ? `${hits.length}\n` : joined(shown);
    return {
      code: hits.length > 0 ? 0 : 1,
      output: letters.has('q') ? '' : output,
    };
  },
  wc(context, words) {
    const { letters, operands } = readLetters(words);
    const [{ bytes }] = readInputs(context, operands);
    const text = new TextDecoder().decode(bytes);
    const counts = [
      ['l', text.split('\n').length - 1],
      ['w', text.split(/\s+/).filter(word => word !== '').length],
      ['c', bytes.length],
    ] as const;
    const shown = counts.filter(
      ([letter]) => letters.size === 0 || letters.has(letter),
    );
    return `${shown.map(([, count]) => count).join(' ')}\n`;
  },
  /** Only `stat -c %s FILE...`. */
  stat(context, words) {
    const { letters, operands } = readLetters(words, 'c');
    if (letters.get('c') !== '%s') return { code: 1, output: '' };
    return joined(
      readInputs(context, operands).map(({ bytes }) => `${bytes.length}`),
    );
  },
  head(context, words) {
    const { letters, operands } = readLetters(words, 'nc');
    const length = letters.get('c');
    if (length !== undefined) {
      const [{ bytes }] = readInputs(context, operands);
      return bytes.subarray(0, Number(length));
    }
    const count = Number(letters.get('n') ?? 10);
    return joined(linesOf(context, operands).slice(0, count));
  },
  tail(context, words) {
    const { letters, operands } = readLetters(words, 'n');
    const count = letters.get('n') ?? '10';
    const from = count.startsWith('+') ? Number(count) - 1 : -Number(count);
    return joined(linesOf(context, operands).slice(from));
  },
  cut(context, words) {
    const { letters, operands } = readLetters(words, 'dfc');
    const separator = letters.get('d') ?? '\t';
    const [first, last = first] = (letters.get('f') ?? letters.get('c') ?? '')
      .split('-')
      .map(Number);
    const pick = <T extends string | string[]>(from: T) =>
      from.slice(first - 1, last || undefined) as T;
    return joined(
      linesOf(context, operands).map(line =>
        letters.has('f')
          ? pick(line.split(separator)).join(separator)
          : pick(line),
      ),
    );
  },
  tr(context, words) {
    const { letters, operands } = readLetters(words);
    const [from, to = ['']] = operands.map(expandSet);
    const text = new TextDecoder().decode(context.stdin);
    return [...text]
      .map(letter => {
        const at = from.indexOf(letter);
        if (at < 0) return letter;
        return letters.has('d') ? '' : to[Math.min(at, to.length - 1)];
      })
      .join('');
  },
  sort(context, words) {
    const { letters, operands } = readLetters(words);
    const lines = linesOf(context, operands).sort((one, other) => {
      if (letters.has('n')) return Number(one) - Number(other);
      return Buffer.compare(Buffer.from(one), Buffer.from(other));
    });
    if (letters.has('r')) lines.reverse();
    return joined(letters.has('u') ? [...new Set(lines)] : lines);
  },
  /** Only `sed -n 'FIRST,LASTp'`. */
  sed(context, words) {
    const { letters, operands } = readLetters(words);
    const [, first, last] = /^(\d+),(\d+)p$/.exec(operands[0]) ?? [];
    if (!letters.has('n') || !first) return { code: 1, output: '' };
    return joined(
      linesOf(context, operands.slice(1)).slice(
        Number(first) - 1,
        Number(last),
      ),
    );
  },
  uniq: (context, words) =>
    joined(
      linesOf(context, words).filter((line, at, all) => line !== all[at - 1]),
    ),
  base64(context, words) {
    const { letters, operands } = readLetters(words, 'w');
    const [{ bytes }] = readInputs(context, operands);
    if (letters.has('d')) {
      return Buffer.from(Buffer.from(bytes).toString('utf8'), 'base64');
    }
    const text = Buffer.from(bytes).toString('base64');
    return letters.get('w') === '0'
      ? text
      : joined(text.match(/.{1,76}/g) ?? []);
  },
};

/** The letters that `a-z` or `\n` stand for. */
function expandSet(text: string): string[] {
  return [
    ...text
      .replace('\\n', '\n')
      .replace('\\t', '\t')
      .replace(/(.)-(.)/g, (_, first: string, last: string) =>
        Array.from(
          { length: last.charCodeAt(0) - first.charCodeAt(0) + 1 },
          (__, step) => String.fromCharCode(first.charCodeAt(0) + step),
        ).join(''),
      ),
  ];
}
