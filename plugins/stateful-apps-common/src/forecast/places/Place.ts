import { ForecastBlocker } from '../../model';

/** Where the next pod of an identity could run. @internal */
export type Placement =
  | { found: 'yes'; node: string }
  | { found: 'no'; blocker: ForecastBlocker }
  | { found: 'unknown'; why: string };

/** Why nodes are no places. @internal */
export type UnschedulableReason = Exclude<Placement, { found: 'yes' }>;
