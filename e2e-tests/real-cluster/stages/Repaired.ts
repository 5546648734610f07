/** What it took until clients could write again. */
export interface Repaired {
  seconds: number;
  /** The report of the plugin or script that did the repair. */
  said: string;
}
