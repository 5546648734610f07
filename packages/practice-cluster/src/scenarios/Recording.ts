/** One state of a subject, and when it began. */
export interface Phase {
  value: string;
  /** Seconds since the scenario began. */
  from: number;
  /** When the state was last seen, if a gap in the observations followed. */
  until?: number;
}

/** What was seen while a scenario was played, by subject. */
export interface Recording {
  scenario: string;
  /** Seconds. */
  length: number;
  tracks: Record<string, Phase[]>;
}
