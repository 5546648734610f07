import { applyCommand } from './applyCommand';
import { RaftSnapshot } from './LogEntry';
import { RaftLog } from './RaftLog';
import { EMPTY_STATE, StateData } from './StateData';

/**
 * The state built from committed entries. After a restart it equals the last
 * snapshot, until a leader supplies the commit index.
 */
export class StateMachine {
  data: StateData;
  /** Index of the last entry that was applied. */
  applied: number;

  /** Index of the last non-configuration entry. Snapshots end here. */
  changed: number;

  constructor(snapshot: RaftSnapshot | undefined) {
    this.data = snapshot?.data ?? EMPTY_STATE;
    this.applied = snapshot?.index ?? 0;
    this.changed = this.applied;
  }

  restore({ data, index }: RaftSnapshot): void {
    this.data = data;
    this.applied = index;
    this.changed = index;
  }

  /** A snapshot of the state, which can replace the applied entries. */
  snapshot(log: RaftLog): RaftSnapshot {
    const { data, changed: index } = this;
    const { servers, at } = log.configurationUpTo(index);
    const term = log.termAt(index) ?? 0;
    return {
      index,
      term,
      configuration: servers,
      configurationIndex: at,
      data,
    };
  }

  /**
   * Applies entries up to `index`. Calls `onApplied` for each, with whether it
   * took effect.
   */
  advance(
    log: RaftLog,
    index: number,
    onApplied: (index: number, done: boolean) => void = () => {},
  ): void {
    while (this.applied < index) {
      const entry = log.entryAt(this.applied + 1);
      if (!entry) return;
      this.applied = entry.index;
      if (entry.kind === 'configuration') {
        onApplied(entry.index, true);
        continue;
      }
      this.changed = entry.index;
      const { data, done } = applyCommand(
        this.data,
        entry.command,
        entry.index,
      );
      this.data = data;
      onApplied(entry.index, done);
    }
  }
}
