import { CHANGES } from './played/CHANGES';
import { LOSSES } from './played/LOSSES';
import { MACHINES } from './played/MACHINES';
import { RECOVERIES } from './played/RECOVERIES';
import { REPAIRS } from './played/REPAIRS';
import { Scenario } from './Scenario';

/** All scenarios. A smoke run plays a few of them on the real cluster. */
export const SCENARIOS: readonly Scenario[] = [
  ...LOSSES,
  ...MACHINES,
  ...CHANGES,
  ...REPAIRS,
  ...RECOVERIES,
];
