import { ScopedClock } from '../clock/ScopedClock';
import { ObjectStore, Random } from '../types';
import { ContainerFiles } from './ContainerFiles';
import { Network } from './Network';
import { Output } from './Output';

/** The identity that the downward API and the sandbox give a container. */
export interface PodIdentity {
  name: string;
  namespace: string;
  uid: string;
  ip: string;
  hostname: string;
  nodeName: string;
  serviceAccountName: string;
}

/** Signals that reach a process. */
export type Signal = 'TERM' | 'INT' | 'QUIT' | 'HUP';

/**
 * Includes signals that cannot be handled: `KILL` ends a process, and `STOP`
 * suspends it until `CONT`.
 */
export type AnySignal = Signal | 'KILL' | 'STOP' | 'CONT';

/** A handle to a running process. */
export interface Process {
  /**
   * Absent if the process has no handlers. PID 1 then ignores signals; other
   * processes exit.
   */
  signal?(signal: Signal): void;
}

/**
 * Everything that a process can access. Its clock stops with it, and `onEnd`
 * fires when it exits or is killed.
 */
export interface ProcessContext {
  readonly argv: readonly string[];
  readonly env: ReadonlyMap<string, string>;
  readonly stdin: Uint8Array;
  readonly workingDirectory: string;
  readonly files: ContainerFiles;
  readonly pod: PodIdentity;
  readonly clock: ScopedClock;
  readonly random: Random;
  readonly network: Network;
  /** The API server, as the pod's ServiceAccount reaches it. */
  readonly api: ObjectStore;
  stdout(output: Output): void;
  stderr(output: Output): void;
  exit(code: number): void;
  onEnd(listener: () => void): void;
  /** Starts another command of the image in the same container. */
  spawn(options: SpawnOptions): Process;
  /** Whether the image has a command of this name. */
  hasCommand(name: string): boolean;
  /** Names of all processes of the container, by their IDs. */
  processes(): ReadonlyMap<number, string>;
  /** False if no process has this ID. */
  kill(pid: number, signal: AnySignal): boolean;
}

export interface SpawnOptions {
  argv: readonly string[];
  env?: ReadonlyMap<string, string>;
  stdin?: Uint8Array;
  workingDirectory?: string;
  /** Replaces the calling process and takes its PID, like `exec`. */
  replaces?: boolean;
  stdout(output: Output): void;
  stderr(output: Output): void;
  onExit(code: number): void;
}

/** A program: starts, and calls `context.exit` when it is done. */
export type Command = (context: ProcessContext) => Process;
