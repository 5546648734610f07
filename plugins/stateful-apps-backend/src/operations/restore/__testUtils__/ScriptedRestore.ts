import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import {
  buildSnapshot,
  keyRecord,
  streamOf,
  TestRecord,
} from '../../../__testUtils__/snapshots';
import { inspectSnapshot } from '../../../consulBackups/archive/inspectSnapshot';
import { performAction } from '../../execute/perform';
import { presentRun } from '../../journal/restricted';

/**
 * Runs the actions of a restore against snapshots with records that the practice
 * cluster lacks. A test answers the gateway's commands, and time passes on each sleep.
 */
export class ScriptedRestore {
  readonly inputs: any = quorumLostInputs();
  readonly commands: any[] = [];
  /** By command name. A result that is not a string is printed as JSON; an Error fails the command. */
  answers: Record<string, (command: any, target: any) => unknown> = {};
  podIps: Record<string, string> = {};
  trigger = 'manual';
  readonly run: any = {
    id: 'run',
    ref: this.inputs.ref,
    request: { repair: 'restore', backup: 'b' },
    plan: { steps: [] },
    steps: [],
  };
  #elapsed = 0;

  constructor(
    readonly backup: TestRecord[],
    public live: TestRecord[],
  ) {}

  sent(name: string): any[] {
    return this.commands.filter(({ command }) => command === name);
  }

  /** The notes as a user who may restore reads them. */
  get report(): string {
    const { steps } = presentRun(this.run, true);
    return steps.flatMap(it => it.notes.map(({ text }) => text)).join('\n');
  }

  /** Replaces the live records with the backup's, as the real step does. */
  async restore(): Promise<void> {
    this.live = [
      ...this.live,
      keyRecord('stateful-apps/restore-pending', 'run'),
    ];
    await this.perform({ type: 'restore-backup' });
    this.commands.length = 0;
  }

  async perform(action: object, isRepeated = false): Promise<string> {
    const file = await buildSnapshot(this.backup);
    const summary = await inspectSnapshot(streamOf(file));
    const manifest = {
      app: this.run.ref,
      trigger: this.trigger,
      counts: summary.counts,
      snapshot: summary,
    };
    const notes = [];
    const run = structuredClone(this.run);
    this.run.steps.push({ notes });
    const save = async function* save(records) {
      yield* streamOf(await buildSnapshot(records));
    };
    return performAction(
      { backup: 'b', ...action } as any,
      {
        run,
        isRepeated,
        inputs: () => this.inputs,
        signal: new AbortController().signal,
        note: async (text, about) => void notes.push({ text, ...about }),
        clock: {
          elapsed: () => this.#elapsed,
          after: (ms, task) => {
            this.#elapsed += ms;
            setImmediate(task);
            return () => {};
          },
        },
        restoreSource: {
          repository: {
            find: async () => manifest,
            read: () => streamOf(file),
            verify: async () => summary,
          },
        },
        gateway: {
          save: () => save(this.live),
          load: async () => void (this.live = this.backup),
          getObject: async ({ name }) => ({
            status: { podIP: this.podIps[name] },
          }),
          run: async (target, command) => {
            this.commands.push(command);
            const result =
              this.answers[command.command]?.(command, target) ?? '';
            if (result instanceof Error) {
              return { exitCode: 1, stdout: '', stderr: result.message };
            }
            const stdout =
              typeof result === 'string' ? result : JSON.stringify(result);
            return { exitCode: 0, stdout, stderr: '' };
          },
        },
      } as any,
    );
  }
}
