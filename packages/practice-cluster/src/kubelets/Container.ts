import { Signal } from '../programs/Command';
import { Output } from '../programs/Output';
import { OutputBuffer } from '../programs/OutputBuffer';
import { resolvePath } from '../programs/resolvePath';
import { ExecResult } from '../types';
import { Surroundings, ContainerSpec } from './ContainerSpec';
import { LogBuffer } from './LogBuffer';
import { Processes } from './Processes';

const KILLED = 137;

/**
 * One container: its processes and its log. It exits when its first process
 * does.
 */
export class Container {
  readonly log: LogBuffer;
  /** Milliseconds since the epoch. */
  startedAt: number | undefined;
  finishedAt: number | undefined;
  exitCode: number | undefined;
  private readonly processes: Processes;
  /** Running execs. Each completes at the latest when the container exits. */
  private readonly execs = new Set<() => void>();

  constructor(
    readonly spec: ContainerSpec,
    private readonly surroundings: Surroundings,
    private readonly onExit: () => void,
  ) {
    this.processes = new Processes(spec, surroundings);
    this.log = new LogBuffer(surroundings.clock);
  }

  get running(): boolean {
    return this.startedAt !== undefined && this.finishedAt === undefined;
  }

  /** False when the image has no such command. */
  canStart(): boolean {
    return this.processes.commandOf(this.spec.argv) !== undefined;
  }

  /** The container runtime's error if the command cannot run. */
  refusalOf(argv: readonly string[]): string | undefined {
    const [path = ''] = argv;
    const { files, workingDirectory } = this.spec;
    // An image's commands have no files, so an actual file is never executable.
    const found =
      path.includes('/') && files.kind(resolvePath(workingDirectory, path));
    if (found) return `"${path}": permission denied`;
    if (this.processes.commandOf(argv)) return undefined;
    return path.includes('/')
      ? `"${path}": stat ${path}: no such file or directory`
      : `"${path}": executable file not found in $PATH`;
  }

  start(): void {
    this.startedAt = this.surroundings.clock.now();
    const write = (output: Output) => this.log.write(output);
    this.processes.start({
      argv: this.spec.argv,
      stdout: write,
      stderr: write,
      onExit: code => this.finish(code),
    });
  }

  exec(
    argv: readonly string[],
    stdin: Uint8Array,
    done: (result: ExecResult) => void,
  ): void {
    const stdout = new OutputBuffer();
    const stderr = new OutputBuffer();
    let isOver = false;
    const answer = (exitCode: number) => {
      if (isOver) return;
      isOver = true;
      done({ stdout: stdout.bytes(), stderr: stderr.bytes(), exitCode });
    };
    // An exec is killed when its container exits.
    const end = () => answer(KILLED);
    this.execs.add(end);
    this.processes.start({
      argv,
      stdin,
      stdout: stdout.add,
      stderr: stderr.add,
      onExit: code => {
        this.execs.delete(end);
        answer(code);
      },
    });
  }

  signal(signal: Signal): void {
    if (this.running) this.processes.kill(1, signal);
  }

  kill(): void {
    if (this.running) this.finish(KILLED);
  }

  private finish(code: number) {
    if (this.finishedAt !== undefined) return;
    this.finishedAt = this.surroundings.clock.now();
    this.exitCode = code;
    for (const end of [...this.execs]) end();
    this.processes.endAll();
    this.log.end();
    this.onExit();
  }
}
