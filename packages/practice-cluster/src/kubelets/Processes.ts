import { ScopedClock } from '../clock/ScopedClock';
import { AnySignal, Process, Signal, SpawnOptions } from '../programs/Command';
import { ContainerSpec, Surroundings } from './ContainerSpec';

const COMMAND_NOT_FOUND = 127;
const KILLED = 137;
/** Exit codes for unhandled signals. */
const ENDED_BY: Readonly<Record<Signal, number>> = {
  HUP: 129,
  INT: 130,
  QUIT: 131,
  TERM: 143,
};

interface Entry {
  name: string;
  handler: Process;
  clock: ScopedClock;
  /** Stops the process without calling `onExit`. */
  end(): void;
  exit(code: number): void;
}

/**
 * The processes of one container. PID 1 ignores signals that it does not
 * handle, and cannot be killed from inside the container.
 */
export class Processes {
  private readonly entries = new Map<number, Entry>();
  /** Includes processes whose PID another process has taken over. */
  private readonly running = new Set<Entry>();
  private lastPid = 0;

  constructor(
    private readonly spec: ContainerSpec,
    private readonly surroundings: Surroundings,
  ) {}

  /** The image's command for these arguments. */
  commandOf(argv: readonly string[]) {
    return this.spec.image.commands.get(nameOf(argv));
  }

  /** Returns a handle that forwards signals to the process. */
  start(options: SpawnOptions, pid = this.nextPid()): Process {
    const command = this.commandOf(options.argv);
    if (!command) {
      options.stderr(`sh: ${options.argv[0] ?? ''}: not found\n`);
      this.surroundings.clock.after(1, () => options.onExit(COMMAND_NOT_FOUND));
      return {};
    }
    const { surroundings, spec } = this;
    const clock = new ScopedClock(surroundings.clock);
    const listeners: Array<() => void> = [];
    const entry: Entry = {
      name: nameOf(options.argv),
      handler: {},
      clock,
      end: () => {
        this.running.delete(entry);
        if (this.entries.get(pid) === entry) this.entries.delete(pid);
        clock.dispose();
        // Unhalt only after disposal, so tasks that fell due while halted never
        // run.
        if (clock.isHalted) this.setHalted(entry, false);
        for (const listener of listeners) listener();
      },
      exit: code => {
        if (!this.running.has(entry)) return;
        entry.end();
        options.onExit(code);
      },
    };
    this.running.add(entry);
    this.entries.set(pid, entry);
    entry.handler = command({
      ...surroundings,
      argv: options.argv,
      env: options.env ?? spec.env,
      stdin: options.stdin ?? new Uint8Array(),
      workingDirectory: options.workingDirectory ?? spec.workingDirectory,
      files: spec.files,
      clock,
      stdout: output => options.stdout(output),
      stderr: output => options.stderr(output),
      exit: entry.exit,
      onEnd: listener => listeners.push(listener),
      spawn: child => this.start(child, child.replaces ? pid : undefined),
      hasCommand: name => this.commandOf([name]) !== undefined,
      processes: () =>
        new Map([...this.entries].map(([id, { name }]) => [id, name])),
      kill: (id, signal) => this.kill(id, signal),
    });
    return { signal: signal => void this.kill(pid, signal) };
  }

  /** False if no process has this ID. */
  kill(pid: number, signal: AnySignal): boolean {
    const entry = this.entries.get(pid);
    if (!entry) return false;
    const isFirst = pid === 1;
    if (signal === 'KILL') {
      if (!isFirst) entry.exit(KILLED);
    } else if (signal === 'STOP' || signal === 'CONT') {
      if (!isFirst) this.setHalted(entry, signal === 'STOP');
    } else if (entry.handler.signal) {
      // A stopped process does not receive the signal.
      if (!entry.clock.isHalted) entry.handler.signal(signal);
    } else if (!isFirst) {
      entry.exit(ENDED_BY[signal]);
    }
    return true;
  }

  /** Stops all processes when the container exits. */
  endAll(): void {
    for (const { end } of [...this.running]) end();
  }

  /** A stopped process keeps its ports open but does not respond. */
  private setHalted({ clock }: Entry, isHalted: boolean): void {
    const { network, pod } = this.surroundings;
    network.setHalted(pod.ip, isHalted);
    if (isHalted) clock.halt();
    else clock.goOn();
  }

  private nextPid(): number {
    this.lastPid += 1;
    return this.lastPid;
  }
}

function nameOf([path = '']: readonly string[]): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
