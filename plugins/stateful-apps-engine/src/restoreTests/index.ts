// A restore test reads a snapshot in a scratch pod. This folder plans and follows
// one. `protection/tests` decides which is due, and what the results mean.

import { AppInputs } from '../common';
import {
  NextRehearsal,
  nextRehearsal,
} from '../protection/tests/nextRehearsal';
import { needsSetForRetest } from '../protection/tests/nextTest';
import { setsOfTests } from '../protection/tests/testHistory';
import { createContext } from '../status/createContext';

export type { Pod } from 'kubernetes-types/core/v1';
export * from './planTest';
export type { TestPodSettings } from './testPod';
export * from './watchTest';

/** Whether a failed test waits for a new scheduled set. @internal */
export const awaitsNewSet = (inputs: AppInputs): boolean =>
  Boolean(inputs.restoreTests?.tests.some(it => it.state === 'failed')) &&
  needsSetForRetest(createContext(inputs));

/** What a Consul's unattended tests do next. @internal */
export const planRehearsal = (inputs: AppInputs): NextRehearsal =>
  nextRehearsal(createContext(inputs));

/** The IDs of the Consul backups that retention keeps for tests. @internal */
export const backupsOfTests = (inputs: AppInputs): string[] =>
  setsOfTests(createContext(inputs));
