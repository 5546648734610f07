import { AppInputs } from '../../common';

/** An app whose bytes the test knows, and what the engine says of it. */
export interface World {
  /** What can happen to it. An event that is listed twice happens twice as often. */
  readonly events: readonly string[];
  /** Whether data is missing that nobody has given up. */
  readonly isMissing: boolean;
  play(event: string, choice: number): void;
  /** Lets a restarted backend see the app, with this instead of the true lists. */
  restart(fault?: (inputs: AppInputs) => Partial<AppInputs>): void;
  report(): {
    state: string;
    protection: string;
    saysLost: boolean;
    /** Absent without an offer, and for an offer that states its doubt. */
    offerHasData?: boolean;
  };
}
