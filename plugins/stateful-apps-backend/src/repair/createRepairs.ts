import { nextMove } from '@stateful-apps/backstage-plugin-common';
import { Knex } from 'knex';
import { Memory } from '../history';
import { DatabaseRepairBackups } from './backup';
import { RepairExecutor, RepairTools } from './execute';
import { DatabaseRepairJournal } from './journal';
import { RepairSettings } from './settings';

type Given = Omit<RepairTools, 'journal' | 'backups' | 'decide'> & {
  knex: Knex;
  settings: RepairSettings;
  decide?: RepairTools['decide'];
};

/** What keeps repairs, and what carries them out. */
export function createRepairs(options: Given) {
  const { knex, clock, settings, leases, decide = nextMove } = options;
  const journal = new DatabaseRepairJournal(knex);
  const backups = new DatabaseRepairBackups({
    knex,
    clock,
    key: settings.backupKey,
    previousKeys: settings.previousBackupKeys,
    maxBytes: settings.maxBackupBytes,
    maxTotalBytes: settings.maxTotalBackupBytes,
    resolvedRepairs: settings.resolvedRepairs,
  });
  const tools = { ...options, journal, backups, decide };
  const executor = new RepairExecutor(tools);
  const memories: Memory[] = [journal, { prune: () => backups.prune() }];
  const { restoreSource } = options;
  return { journal, backups, restoreSource, executor, leases, memories };
}
