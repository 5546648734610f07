import { Piece, Word } from './ScriptNode';
import { ShellSyntaxError } from './ShellSyntaxError';

/**
 * Reads a script's characters: blanks, operators and words with quotes,
 * variables and `$(...)`.
 */
export class WordReader {
  protected at = 0;

  constructor(protected readonly text: string) {}

  /** All of the text as if it stood between double quotes, as a here-document does. */
  readQuoted(): Word {
    const word: Word = [{ kind: 'text', text: '', quoted: true }];
    while (this.at < this.text.length) word.push(this.piece(true));
    return word;
  }

  protected word(): Word {
    const word: Word = [];
    while (this.at < this.text.length && !this.isNext(/[\s;|&<>()]/y)) {
      const next = this.text[this.at];
      if (next === "'") {
        const text = this.until("'", this.at + 1);
        word.push({ kind: 'text', text, quoted: true });
      } else if (next === '"') {
        this.at += 1;
        word.push({ kind: 'text', text: '', quoted: true });
        while (this.text[this.at] !== '"') word.push(this.piece(true));
        this.at += 1;
      } else {
        word.push(this.piece(false));
      }
    }
    if (word.length === 0) this.refuse(this.text[this.at] ?? 'newline');
    return word;
  }

  private piece(quoted: boolean): Piece {
    if (this.at >= this.text.length) {
      throw new ShellSyntaxError('syntax error: unterminated quoted string');
    }
    const next = this.text[this.at];
    if (next === '$') return this.dollar(quoted);
    if (next === '`') this.refuse('`');
    if (next === '\\' && (!quoted || /["\\$`]/.test(this.text[this.at + 1]))) {
      this.at += 2;
      return { kind: 'text', text: this.text[this.at - 1] ?? '', quoted: true };
    }
    this.at += 1;
    return { kind: 'text', text: next, quoted };
  }

  private dollar(quoted: boolean): Piece {
    if (this.text.startsWith('$((', this.at)) {
      const inner = this.untilBalanced(this.at + 2).slice(1, -1);
      const expression = new WordReader(inner).readQuoted();
      return { kind: 'arithmetic', expression, quoted };
    }
    if (this.text.startsWith('$(', this.at)) {
      const script = this.untilBalanced(this.at + 2);
      return { kind: 'substitution', script, quoted };
    }
    if (this.text.startsWith('${', this.at)) {
      const expression = this.until('}', this.at + 2);
      return { kind: 'variable', expression, quoted };
    }
    const name = /^[A-Za-z_][A-Za-z0-9_]*|^[?$@#*0-9]/.exec(
      this.text.slice(this.at + 1),
    )?.[0];
    this.at += 1 + (name?.length ?? 0);
    return name
      ? { kind: 'variable', expression: name, quoted }
      : { kind: 'text', text: '$', quoted };
  }

  private until(end: string, from: number): string {
    const to = this.text.indexOf(end, from);
    if (to < 0) {
      throw new ShellSyntaxError('syntax error: unterminated quoted string');
    }
    this.at = to + 1;
    return this.text.slice(from, to);
  }

  private untilBalanced(from: number): string {
    let depth = 1;
    for (let at = from; at < this.text.length; at += 1) {
      if (this.text[at] === '(') depth += 1;
      if (this.text[at] === ')') depth -= 1;
      if (depth === 0) {
        this.at = at + 1;
        return this.text.slice(from, at);
      }
    }
    throw new ShellSyntaxError('syntax error: unexpected end of file');
  }

  protected refuse(what: string): never {
    const shown = what === '\n' ? 'newline' : what;
    throw new ShellSyntaxError(
      `syntax error: unexpected "${shown}" (this shell knows commands, pipes, redirections, if, case, for, while, functions, groups, ;, &, && and || only)`,
    );
  }

  protected skipBlanks() {
    for (;;) {
      if (this.isNext(/[ \t\r]/y)) this.at += 1;
      else if (this.text.startsWith('\\\n', this.at)) this.at += 2;
      else if (this.text[this.at] === '#') {
        while (this.at < this.text.length && this.text[this.at] !== '\n') {
          this.at += 1;
        }
      } else return;
    }
  }

  protected take(text: string): boolean {
    if (!this.text.startsWith(text, this.at)) return false;
    this.at += text.length;
    return true;
  }

  protected isNext(pattern: RegExp): boolean {
    pattern.lastIndex = this.at;
    return pattern.test(this.text);
  }

  /** Matches a sticky pattern at the current position and consumes it. */
  protected match(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text) ?? undefined;
    this.at += found?.[0].length ?? 0;
    return found;
  }
}
