import {
  CaseBranch,
  IfBranch,
  Pipeline,
  Redirect,
  ScriptCommand,
  Word,
} from './ScriptNode';
import { ShellSyntaxError } from './ShellSyntaxError';
import { WordReader } from './WordReader';

const KEYWORD =
  /(?:if|then|elif|else|fi|for|while|until|do|done|case|esac|[{}])(?=[\s;|&()]|$)/y;

const ASSIGNMENT = /^[A-Za-z_]\w*=/;

/** The text before the first quote or variable. */
function plainStart(word: Word): string {
  const end = word.findIndex(piece => piece.kind !== 'text' || piece.quoted);
  return word
    .slice(0, end < 0 ? word.length : end)
    .map(piece => (piece.kind === 'text' ? piece.text : ''))
    .join('');
}

class Parser extends WordReader {
  private readonly hereDocuments: Array<{
    redirect: Redirect;
    end: string;
    literal: boolean;
    stripped: boolean;
  }> = [];

  parse(): Pipeline[] {
    const pipelines = this.list([]);
    if (this.at < this.text.length) this.refuse(this.text[this.at]);
    return pipelines;
  }

  /** Parses up to one of the `ends` keywords, without consuming it. */
  private list(ends: readonly string[]): Pipeline[] {
    const pipelines: Pipeline[] = [];
    let when: Pipeline['when'] = 'always';
    for (;;) {
      this.skipBlanks();
      if (this.isNext(/;;/y)) return pipelines;
      if (this.takeNewline() || this.take(';')) {
        when = 'always';
        continue;
      }
      const keyword = this.peekKeyword();
      const isOver =
        this.at >= this.text.length ||
        this.text[this.at] === ')' ||
        (keyword !== undefined && ends.includes(keyword));
      if (isOver) return pipelines;
      const pipeline = this.pipeline(when);
      pipelines.push(pipeline);
      if (this.take('&&')) when = 'success';
      else if (when === 'always' && this.take('&')) pipeline.background = true;
      else if (this.take('||')) when = 'failure';
      else when = 'always';
      if (when !== 'always') this.skipLines();
    }
  }

  private pipeline(when: Pipeline['when']): Pipeline {
    const negated = this.match(/!(?=\s)/y) !== undefined;
    const commands = [this.command()];
    while (!this.text.startsWith('||', this.at) && this.take('|')) {
      this.skipLines();
      commands.push(this.command());
    }
    return { when, negated, commands, background: false };
  }

  private command(): ScriptCommand {
    this.skipBlanks();
    const keyword = this.peekKeyword();
    if (this.take('(')) {
      const body = this.list([]);
      this.expect(')');
      return this.redirected({ kind: 'group', subshell: true, body });
    }
    const name = this.match(/([A-Za-z_]\w*)\(\)\s*/y)?.[1];
    if (name)
      return { kind: 'function', name, body: this.command(), redirects: [] };
    if (keyword === undefined) return this.simple();
    this.at += keyword.length;
    switch (keyword) {
      case 'if':
        return this.redirected(this.conditional());
      case 'case':
        return this.redirected(this.choice());
      case 'for':
        return this.redirected(this.loop());
      case 'while':
      case 'until': {
        const condition = this.block('do');
        const body = this.block('done');
        const until = keyword === 'until';
        return this.redirected({ kind: 'while', until, condition, body });
      }
      case '{': {
        const body = this.block('}');
        return this.redirected({ kind: 'group', subshell: false, body });
      }
      default:
        return this.refuse(keyword);
    }
  }

  private conditional() {
    const branches: IfBranch[] = [];
    for (;;) {
      const condition = this.block('then');
      const body = this.list(['elif', 'else', 'fi']);
      branches.push({ condition, body });
      if (this.takeKeyword('elif')) continue;
      const otherwise = this.takeKeyword('else') ? this.list(['fi']) : [];
      this.expect('fi');
      return { kind: 'if' as const, branches, otherwise };
    }
  }

  private choice() {
    this.skipBlanks();
    const subject = this.word().map(piece => ({ ...piece, quoted: true }));
    this.skipLines();
    this.expect('in');
    const branches: CaseBranch[] = [];
    for (this.skipLines(); !this.takeKeyword('esac'); this.skipLines()) {
      const patterns: Word[] = [];
      do {
        this.skipBlanks();
        patterns.push(this.word());
        this.skipBlanks();
      } while (this.take('|'));
      this.expect(')');
      branches.push({ patterns, body: this.list(['esac']) });
      this.take(';;');
    }
    return { kind: 'case' as const, words: [subject] as [Word], branches };
  }

  private loop() {
    this.skipBlanks();
    const variable = this.match(/[A-Za-z_]\w*/y)?.[0];
    if (variable === undefined) this.refuse(this.text[this.at] ?? 'newline');
    this.skipLines();
    const hasList = this.match(/in(?=\s)/y) !== undefined;
    const words: Word[] = hasList
      ? []
      : [[{ kind: 'variable', expression: '@', quoted: true }]];
    this.skipBlanks();
    while (hasList && this.at < this.text.length && !this.isNext(/[\n;]/y)) {
      words.push(this.word());
      this.skipBlanks();
    }
    this.take(';');
    this.skipLines();
    this.expect('do');
    const body = this.block('done');
    return { kind: 'for' as const, variable, words, body };
  }

  /** A list and the word that ends it. */
  private block(end: string): Pipeline[] {
    const list = this.list([end]);
    this.expect(end);
    return list;
  }

  private simple(): ScriptCommand {
    const words: Word[] = [];
    const redirects: Redirect[] = [];
    for (;;) {
      this.skipBlanks();
      const redirect = this.redirect();
      if (redirect) {
        redirects.push(redirect);
      } else if (this.at >= this.text.length || this.isNext(/[\n;|&()]/y)) {
        if (words.length + redirects.length === 0) {
          this.refuse(this.text[this.at] ?? 'end of file');
        }
        if (this.isNext(/\(/y)) this.refuse('(');
        return { kind: 'simple', words, redirects };
      } else {
        const word = this.word();
        const assigns = ASSIGNMENT.test(plainStart(word));
        // The value of an assignment is not split at blanks.
        words.push(
          assigns ? word.map(piece => ({ ...piece, quoted: true })) : word,
        );
      }
    }
  }

  private redirected<Compound extends object>(compound: Compound) {
    const redirects: Redirect[] = [];
    for (;;) {
      this.skipBlanks();
      const redirect = this.redirect();
      if (!redirect) return { ...compound, redirects };
      redirects.push(redirect);
    }
  }

  private redirect(): Redirect | undefined {
    const found = this.match(/(\d?)(>>|>&|>|<<-?|<)/y);
    if (!found) return undefined;
    const [, stream, operator] = found;
    this.skipBlanks();
    if (operator === '<<' || operator === '<<-') {
      return this.hereDocument(operator === '<<-');
    }
    return {
      operator: operator as Redirect['operator'],
      stream: stream === '' ? Number(operator !== '<') : Number(stream),
      target: this.word(),
    };
  }

  /** Its text begins with the next line. */
  private hereDocument(stripped: boolean): Redirect {
    const mark = this.word();
    const end = mark
      .map(piece => (piece.kind === 'text' ? piece.text : ''))
      .join('');
    const literal = mark.some(piece => piece.quoted);
    const redirect: Redirect = { operator: '<<', stream: 0, target: [] };
    this.hereDocuments.push({ redirect, end, literal, stripped });
    return redirect;
  }

  private takeNewline(): boolean {
    if (!this.take('\n')) return false;
    for (const { redirect, end, literal, stripped } of this.hereDocuments) {
      let text = '';
      for (;;) {
        const line = this.match(/[^\n]*(?:\n|$)/y)?.[0] ?? '';
        const plain = stripped ? line.replace(/^\t+/, '') : line;
        if (line === '' || plain.replace(/\n$/, '') === end) break;
        text += plain;
      }
      redirect.target = literal
        ? [{ kind: 'text', text, quoted: true }]
        : new WordReader(text).readQuoted();
    }
    this.hereDocuments.length = 0;
    return true;
  }

  private skipLines() {
    do this.skipBlanks();
    while (this.takeNewline());
  }

  private peekKeyword(): string | undefined {
    KEYWORD.lastIndex = this.at;
    return KEYWORD.exec(this.text)?.[0];
  }

  private takeKeyword(keyword: string): boolean {
    return this.peekKeyword() === keyword && this.take(keyword);
  }

  private expect(end: string) {
    if (this.take(end)) return;
    const next = this.peekKeyword() ?? this.text[this.at];
    throw new ShellSyntaxError(
      `syntax error: unexpected ${next === undefined ? 'end of file' : `"${next}"`} (expecting "${end}")`,
    );
  }
}

/**
 * Reads a script: commands with quotes, variables, `$(...)`, pipes,
 * redirections, here-documents, `if`, `case`, `for`, `while`, functions, sums,
 * groups and comments.
 */
export function parseScript(script: string): Pipeline[] {
  return new Parser(script).parse();
}
