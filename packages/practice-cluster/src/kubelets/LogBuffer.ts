import { timestamps } from '../clock/timestamps';
import { Output } from '../programs/Output';
import { Clock, LogLine } from '../types';

/** Nanoseconds between two lines of one millisecond. */
const STEP = 617;

/** Stands in for containerd's 10 MiB log limit. */
const MAX_LINES = 20_000;

/** What one container wrote, by lines. */
export class LogBuffer {
  private readonly kept: LogLine[] = [];
  private readonly followers = new Set<{
    onLine: (line: LogLine) => void;
    onEnd: () => void;
  }>();
  private partial = '';
  /** The last line's timestamp: milliseconds, plus nanoseconds. */
  private last = { at: 0, nano: 0 };
  private ended = false;

  constructor(private readonly clock: Clock) {}

  get lines(): readonly LogLine[] {
    return this.kept;
  }

  write(output: Output): void {
    const text =
      typeof output === 'string' ? output : new TextDecoder().decode(output);
    const parts = (this.partial + text).split('\n');
    this.partial = parts.pop() ?? '';
    for (const part of parts) this.add(part);
  }

  /** The container has ended: nothing more comes. */
  end(): void {
    if (this.partial !== '') this.add(this.partial);
    this.partial = '';
    this.ended = true;
    for (const { onEnd } of [...this.followers]) onEnd();
    this.followers.clear();
  }

  follow(onLine: (line: LogLine) => void, onEnd: () => void): () => void {
    if (this.ended) {
      onEnd();
      return () => {};
    }
    const follower = { onLine, onEnd };
    this.followers.add(follower);
    return () => {
      this.followers.delete(follower);
    };
  }

  private add(text: string) {
    const at = this.clock.now();
    const { last } = this;
    // Increasing nanoseconds keep the lines of one millisecond in order.
    const nano = at === last.at ? last.nano + STEP : (last.nano % 1000) + STEP;
    this.last = { at, nano };
    const line = { time: timestamps.nano(at, nano), text };
    this.kept.push(line);
    if (this.kept.length > MAX_LINES) this.kept.shift();
    for (const { onLine } of [...this.followers]) onLine(line);
  }
}
