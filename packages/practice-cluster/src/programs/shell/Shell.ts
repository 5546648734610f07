import { ProcessContext } from '../Command';
import { FileError } from '../FileError';
import { OutputBuffer } from '../OutputBuffer';
import { resolvePath } from '../resolvePath';
import { expandVariable, isUnset } from './expandVariable';
import { parseScript } from './parseScript';
import { redirectStreams } from './redirectStreams';
import { runBuiltin } from './runBuiltin';
import { Pipeline, ScriptCommand, Word } from './ScriptNode';
import { ShellState } from './ShellState';
import { ShellStreams } from './ShellStreams';
import { ShellSyntaxError } from './ShellSyntaxError';

type Done = (code: number) => void;

/**
 * Runs scripts, one command after the other. Everything is a callback, as
 * commands take their time on the virtual clock.
 */
export class Shell implements ShellState {
  readonly variables: Map<string, string>;
  workingDirectory: string;
  exitCode: number | undefined;
  stopAtFailure = false;
  refuseUnset = false;

  pipesFail = false;

  /** Exit code of the last `$(...)`, which is that of an assignment from it. */
  private substituted = 0;
  /**
   * The number of running background jobs, and the callbacks that wait for
   * them.
   */
  private jobs = 0;
  private readonly waiting: Array<() => void> = [];
  /** The nesting depth of conditions, inside which `set -e` does not apply. */
  private conditions = 0;

  constructor(readonly context: ProcessContext) {
    this.variables = new Map(context.env);
    this.workingDirectory = context.workingDirectory;
  }

  run(script: string, streams: ShellStreams, done: Done) {
    let pipelines: Pipeline[];
    try {
      pipelines = parseScript(script);
    } catch (error) {
      if (!(error instanceof ShellSyntaxError)) throw error;
      streams.stderr(`sh: ${error.message}\n`);
      done(2);
      return;
    }
    this.runFrom(pipelines, 0, 0, streams, done);
  }

  private runFrom(
    pipelines: Pipeline[],
    at: number,
    code: number,
    streams: ShellStreams,
    done: Done,
  ): void {
    this.variables.set('?', String(code));
    if (this.exitCode !== undefined) return done(this.exitCode);
    if (at === pipelines.length) return done(code);
    const { when, negated, commands, background } = pipelines[at];
    if (background) {
      this.runJob(commands, streams);
      return this.runFrom(pipelines, at + 1, 0, streams, done);
    }
    const asks =
      negated || ['success', 'failure'].includes(pipelines[at + 1]?.when);
    const next = (result: number) => {
      if (asks) this.conditions -= 1;
      const status = negated ? Number(result === 0) : result;
      const handled = asks || this.conditions > 0;
      if (this.stopAtFailure && status !== 0 && !handled) {
        this.exitCode ??= status;
      }
      this.runFrom(pipelines, at + 1, status, streams, done);
    };
    const skipped =
      (when === 'success' && code !== 0) || (when === 'failure' && code === 0);
    if (skipped) return this.runFrom(pipelines, at + 1, code, streams, done);
    if (asks) this.conditions += 1;
    return this.runPipe(commands, streams, next);
  }

  private runJob(commands: ScriptCommand[], streams: ShellStreams) {
    this.jobs += 1;
    const inner = { ...streams, stdin: new Uint8Array() };
    this.fork().runPipe(commands, inner, () => {
      this.jobs -= 1;
      if (this.jobs > 0) return;
      for (const goOn of this.waiting.splice(0)) goOn();
    });
  }

  /** The commands of a pipe run one after the other, each on what the one before wrote. */
  private runPipe(
    [first, ...rest]: ScriptCommand[],
    streams: ShellStreams,
    done: Done,
  ): void {
    if (rest.length === 0) return this.runCommand(first, streams, done);
    const output = new OutputBuffer();
    return this.runCommand(first, { ...streams, stdout: output.add }, failed =>
      this.runPipe(rest, { ...streams, stdin: output.bytes() }, code =>
        done(code || (this.pipesFail ? failed : 0)),
      ),
    );
  }

  private runCommand(
    command: ScriptCommand,
    streams: ShellStreams,
    done: Done,
  ) {
    const targets = command.redirects.map(({ target }) => target);
    const words = 'words' in command ? command.words : [];
    this.substituted = 0;
    this.expandAll([...words, ...targets], streams, expanded => {
      if (this.exitCode !== undefined) return done(this.exitCode);
      const values = expanded.slice(0, words.length).flat();
      const files = expanded.slice(words.length).map(([text]) => text ?? '');
      let redirected: ShellStreams;
      try {
        redirected = redirectStreams(this, command.redirects, files, streams);
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        streams.stderr(`sh: can't open ${error.path}: ${error.why}\n`);
        return done(1);
      }
      return this.runExpanded(command, values, redirected, done);
    });
  }

  private runExpanded(
    command: ScriptCommand,
    values: string[],
    streams: ShellStreams,
    done: Done,
  ): void {
    switch (command.kind) {
      case 'if':
        return this.runIf(command, 0, streams, done);
      case 'for':
        return this.runFor(command, values, 0, streams, done);
      case 'while':
        return this.runWhile(command, 0, streams, done);
      case 'group': {
        const shell = command.subshell ? this.fork() : this;
        return shell.runFrom(command.body, 0, 0, streams, done);
      }
      default:
        return this.execute(values, streams, done);
    }
  }

  private runIf(
    command: Extract<ScriptCommand, { kind: 'if' }>,
    at: number,
    streams: ShellStreams,
    done: Done,
  ): void {
    if (at === command.branches.length) {
      return this.runFrom(command.otherwise, 0, 0, streams, done);
    }
    const { condition, body } = command.branches[at];
    return this.runCondition(condition, streams, code => {
      if (this.exitCode !== undefined) return done(this.exitCode);
      return code === 0
        ? this.runFrom(body, 0, 0, streams, done)
        : this.runIf(command, at + 1, streams, done);
    });
  }

  private runFor(
    command: Extract<ScriptCommand, { kind: 'for' }>,
    values: string[],
    code: number,
    streams: ShellStreams,
    done: Done,
  ): void {
    const [value, ...rest] = values;
    if (this.exitCode !== undefined || value === undefined) return done(code);
    this.variables.set(command.variable, value);
    return this.runFrom(command.body, 0, 0, streams, result =>
      this.runFor(command, rest, result, streams, done),
    );
  }

  private runWhile(
    command: Extract<ScriptCommand, { kind: 'while' }>,
    code: number,
    streams: ShellStreams,
    done: Done,
  ): void {
    return this.runCondition(command.condition, streams, result => {
      const goesOn = (result === 0) !== command.until;
      if (this.exitCode !== undefined || !goesOn) return done(code);
      return this.runFrom(command.body, 0, 0, streams, last => {
        if (this.exitCode !== undefined) return done(last);
        // Each iteration takes time, even if the loop runs only builtins.
        this.context.clock.after(1, () =>
          this.runWhile(command, last, streams, done),
        );
        return undefined;
      });
    });
  }

  private runCondition(
    condition: Pipeline[],
    streams: ShellStreams,
    done: Done,
  ) {
    this.conditions += 1;
    this.runFrom(condition, 0, 0, streams, code => {
      this.conditions -= 1;
      done(code);
    });
  }

  /** A subshell that inherits this shell's state. */
  private fork(): Shell {
    const shell = new Shell(this.context);
    for (const [name, value] of this.variables) {
      shell.variables.set(name, value);
    }
    shell.workingDirectory = this.workingDirectory;
    shell.stopAtFailure = this.stopAtFailure;
    shell.refuseUnset = this.refuseUnset;
    shell.pipesFail = this.pipesFail;
    shell.conditions = this.conditions;
    return shell;
  }

  private execute(
    words: string[],
    streams: ShellStreams,
    done: (code: number) => void,
  ): void {
    const assigned = new Map<string, string>();
    const argv = [...words];
    for (const word of words) {
      const match = /^([A-Za-z_][A-Za-z0-9_]*)=([\s\S]*)$/.exec(word);
      if (!match) break;
      assigned.set(match[1], match[2]);
      argv.shift();
    }
    if (argv.length === 0) {
      for (const [name, value] of assigned) this.variables.set(name, value);
      return done(this.substituted);
    }
    if (argv[0] === 'wait') {
      if (this.jobs === 0) return done(0);
      this.waiting.push(() => done(0));
      return undefined;
    }
    const code = runBuiltin(this, argv, streams);
    if (code !== undefined) return done(code);
    const env = new Map([...this.variables, ...assigned]);
    env.delete('?');
    const replaces = argv[0] === 'exec';
    this.context.spawn({
      argv: replaces ? argv.slice(1) : argv,
      env,
      stdin: streams.stdin,
      workingDirectory: this.workingDirectory,
      replaces,
      stdout: streams.stdout,
      stderr: streams.stderr,
      onExit: status => {
        // `exec` replaces the shell: nothing runs after it.
        if (replaces) this.exitCode = status;
        done(status);
      },
    });
    return undefined;
  }

  private expandAll(
    words: Word[],
    streams: ShellStreams,
    done: (expanded: string[][]) => void,
    before: string[][] = [],
  ): void {
    if (before.length === words.length) return done(before);
    return this.expandWord(words[before.length], streams, fields =>
      this.expandAll(words, streams, done, [...before, fields]),
    );
  }

  /** One word may become several fields, or none. */
  private expandWord(
    word: Word,
    streams: ShellStreams,
    done: (fields: string[]) => void,
  ) {
    const pieces = word.filter(it => it.kind !== 'text' || it.text !== '');
    const [only] = pieces;
    if (
      pieces.length === 1 &&
      'expression' in only &&
      only.expression === '@'
    ) {
      const parameters = [...this.variables].filter(([name]) =>
        /^[1-9]\d*$/.test(name),
      );
      done(parameters.map(([, value]) => value));
      return;
    }
    const fields: string[] = [];
    let field: string | undefined;
    const step = (at: number): void => {
      if (at === word.length) {
        if (field !== undefined) fields.push(field);
        return done(fields.flatMap(text => this.matchFiles(text, word)));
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
        if (this.refuseUnset && isUnset(piece.expression, this.variables)) {
          const [name] = /^\w+/.exec(piece.expression) ?? [''];
          streams.stderr(`sh: ${name}: parameter not set\n`);
          this.exitCode = 2;
          return done([]);
        }
        return add(expandVariable(piece.expression, this.variables));
      }
      const output = new OutputBuffer();
      const inner = { ...streams, stdout: output.add };
      return this.fork().run(piece.script, inner, code => {
        this.substituted = code;
        add(output.text().replace(/\n+$/, ''));
      });
    };
    step(0);
  }

  /** An unquoted `*` in the last part of a path stands for the files that fit. */
  private matchFiles(field: string, word: Word): string[] {
    const globs = word.some(
      piece => piece.kind === 'text' && !piece.quoted && piece.text === '*',
    );
    const slash = field.lastIndexOf('/');
    const pattern = field.slice(slash + 1);
    if (!globs || !pattern.includes('*')) return [field];
    const directory = slash < 0 ? '.' : field.slice(0, slash) || '/';
    const path = resolvePath(this.workingDirectory, directory);
    if (this.context.files.kind(path) !== 'directory') return [field];
    const fits = new RegExp(
      `^${pattern
        .split('*')
        .map(part => part.replace(/[.+?^${}()|[\]\\]/g, '\\$&'))
        .join('.*')}$`,
    );
    const names = this.context.files
      .list(path)
      .filter(name => fits.test(name) && !name.startsWith('.'));
    return names.length > 0
      ? names.map(name => field.slice(0, slash + 1) + name)
      : [field];
  }
}
