import {
  RepairAction,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { RestoreSource } from '../../consulBackups/types';
import { CreatedApps } from '../../create/CreatedApps';
import { Clock } from '../../lib/clock';
import { Recreations } from '../../status/Recreations';
import { RepairBackups } from '../backup/RepairBackups';
import { RepairHold } from '../journal/RepairJournal';
import { JournalNote } from '../journal/restricted';

/** The gateway for actions. */
export type ActingGateway = Omit<
  RepairGateway,
  'checkPodStart' | 'listAutoscalers' | 'dryRun' | 'listQuotas'
>;

export interface ActionContext {
  run: RepairRun;
  /**
   * Whether an earlier attempt started this step. It is unknown how far that
   * attempt got.
   */
  isRepeated: boolean;
  hold: RepairHold;
  gateway: ActingGateway;
  backups: RepairBackups;
  recreations: Pick<Recreations, 'announce' | 'claim'>;
  /** The stored backups that a restore reads. Absent if backups are disabled. */
  restoreSource?: RestoreSource;
  /** Writes with the create credential. */
  createdApps?: CreatedApps;
  /** The app's current state. */
  inputs: () => AppInputs | undefined;
  clock: Clock;
  /** Aborted when the lock is lost or the backend stops. */
  signal: AbortSignal;
  /** For an action that waits long. The runner sees a cancellation only between attempts. */
  isCancelled?: () => Promise<boolean>;
  /** Adds a note to the step's journal entry. */
  note: (
    text: string,
    about?: Omit<JournalNote, 'at' | 'text'>,
  ) => Promise<void>;
}

/**
 * Performs one action and decides nothing. On a retry, it first checks what the
 * earlier attempt did.
 *
 * @returns what was done, in one sentence.
 * @throws ActionUndoneError if it failed and left nothing changed.
 */
export type ActionHandler<T extends RepairAction['type']> = (
  action: RepairAction & { type: T },
  context: ActionContext,
) => Promise<string>;
