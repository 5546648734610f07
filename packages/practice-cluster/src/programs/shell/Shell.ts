import { ProcessContext } from '../Command';
import { FileError } from '../FileError';
import { OutputBuffer } from '../OutputBuffer';
import { expandAll, fitsPattern } from './expandWords';
import { environmentOf, parametersOf, setParameters } from './parameters';
import { parseScript } from './parseScript';
import { redirectStreams } from './redirectStreams';
import { runBuiltin } from './runBuiltin';
import { CaseBranch, Pipeline, ScriptCommand } from './ScriptNode';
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
  jump: ShellState['jump'];
  stopAtFailure = false;
  refuseUnset = false;

  pipesFail = false;

  private functions = new Map<string, ScriptCommand>();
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
    if (at === pipelines.length || this.jump) return done(code);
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
      const handled = asks || this.conditions > 0 || this.jump;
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
    expandAll(this, [...words, ...targets], streams, expanded => {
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
      case 'case':
        return this.runCase(command.branches, values[0], streams, done);
      case 'function':
        this.functions.set(command.name, command.body);
        return done(0);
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

  private runCase(
    [branch, ...rest]: CaseBranch[],
    text: string,
    streams: ShellStreams,
    done: Done,
  ): void {
    if (!branch) return done(0);
    return fitsPattern(this, text, branch.patterns, streams, fits =>
      fits
        ? this.runFrom(branch.body, 0, 0, streams, done)
        : this.runCase(rest, text, streams, done),
    );
  }

  private call(
    body: ScriptCommand,
    operands: string[],
    streams: ShellStreams,
    done: Done,
  ): void {
    const outer = parametersOf(this.variables);
    setParameters(this.variables, operands);
    this.runCommand(body, streams, code => {
      this.jump = undefined;
      setParameters(this.variables, outer);
      done(code);
    });
  }

  /** Whether a loop ends after its body. It takes the `break` or `continue` that was meant for it. */
  private leavesLoop(): boolean {
    const { jump } = this;
    if (jump !== 'return') this.jump = undefined;
    return this.exitCode !== undefined || (jump ?? 'continue') !== 'continue';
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
      this.leavesLoop()
        ? done(result)
        : this.runFor(command, rest, result, streams, done),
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
        if (this.leavesLoop()) return done(last);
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
    shell.functions = new Map(this.functions);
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
    const body = this.functions.get(argv[0]);
    if (body) return this.call(body, argv.slice(1), streams, done);
    const code = runBuiltin(this, argv, streams);
    if (code !== undefined) return done(code);
    const env = new Map([...environmentOf(this.variables), ...assigned]);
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

  /** Runs the script of a `$(...)`. */
  substitute(
    script: string,
    streams: ShellStreams,
    done: (output: string) => void,
  ): void {
    const output = new OutputBuffer();
    this.fork().run(script, { ...streams, stdout: output.add }, code => {
      this.substituted = code;
      done(output.text().replace(/\n+$/, ''));
    });
  }
}
