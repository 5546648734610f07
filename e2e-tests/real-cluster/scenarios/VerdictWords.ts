import { Look } from '../../../packages/practice-cluster/src/scenarios';

/**
 * The status messages that the plugin's API showed during a scenario, one line
 * per change.
 */
export class VerdictWords {
  readonly lines: string[] = [];
  private last?: string;

  note({ at, view }: Look): void {
    if (!view || view.verdict.reason === this.last) return;
    const { reason, sentence } = view.verdict;
    this.last = reason;
    this.lines.push(`${(at / 1000).toFixed(1)} s ${reason}: ${sentence}`);
  }
}
