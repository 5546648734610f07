import {
  AppInputs,
  RepairAction,
  RepairNote,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { RestoreSource } from '../../backups/types';
import { Clock } from '../../lib/clock';
import { RepairBackups } from '../backup/RepairBackups';
import { RepairHold } from '../journal/RepairJournal';

/** What carries out a repair; whether its credential may was seen before it began. */
export type ActingGateway = Omit<RepairGateway, 'reviewAccess'>;

/** What an action works with. */
export interface ActionContext {
  run: RepairRun;
  /** Whether it was begun before: nobody knows how much of it was done then. */
  isRepeated: boolean;
  hold: RepairHold;
  gateway: ActingGateway;
  backups: RepairBackups;
  /** The stored backups that a restore reads. Absent if backups are disabled. */
  restoreSource?: RestoreSource;
  /** The app as it is seen at this moment. */
  inputs: () => AppInputs | undefined;
  clock: Clock;
  /** Aborted once somebody else has the repair. */
  signal: AbortSignal;
  /** Tells what was done or seen in between. */
  note: (
    text: string,
    about?: Omit<RepairNote, 'at' | 'text'>,
  ) => Promise<void>;
}

/**
 * Does one thing, and decides nothing. Done again, it first looks at what was
 * done before.
 *
 * @returns what was done, in one sentence.
 * @throws TakenBackError where all is as it was before.
 */
export type ActionHandler<T extends RepairAction['type']> = (
  action: RepairAction & { type: T },
  context: ActionContext,
) => Promise<string>;
