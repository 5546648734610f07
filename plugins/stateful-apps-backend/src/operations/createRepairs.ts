import { nextMove } from '@stateful-apps/engine/operations';
import { Knex } from 'knex';
import { RepairSettings } from '../lib/repairSettings';
import { Prunable } from '../records/retention';
import { Recreations } from '../status/Recreations';
import { DatabaseRepairBackups } from './backup/DatabaseRepairBackups';
import { DryRunner } from './DryRunner';
import { RepairDependencies } from './execute/RepairDependencies';
import { RepairExecutor } from './execute/RepairExecutor';
import { readChange } from './facts/changeFacts';
import { FactLoaders, loadFacts } from './facts/loadFacts';
import { DatabaseRepairJournal } from './journal/DatabaseRepairJournal';
import { readStoppedRuns } from './journal/stoppedRuns';

type Options = Omit<
  RepairDependencies,
  'journal' | 'backups' | 'recreations' | 'decide' | 'facts'
> & {
  loaders: Omit<FactLoaders, 'stoppedRuns' | 'change'>;
  knex: Knex;
  settings: RepairSettings;
  decide?: RepairDependencies['decide'];
};

/** Creates the repair journal, the backup storage and the executor. */
export function createRepairs(options: Options) {
  const { knex, clock, settings, createdApps, decide = nextMove } = options;
  const journal = new DatabaseRepairJournal(knex);
  const facts = loadFacts({
    ...options.loaders,
    stoppedRuns: inputs => readStoppedRuns(journal, inputs),
    change: createdApps && ((...plan) => readChange(createdApps, ...plan)),
  });
  const backups = new DatabaseRepairBackups({
    knex,
    clock,
    key: settings.backupKey,
    previousKeys: settings.previousBackupKeys,
    maxBytes: settings.maxBackupBytes,
    maxTotalBytes: settings.maxTotalBackupBytes,
    resolvedRepairs: settings.resolvedRepairs,
  });
  const recreations = new Recreations(knex);
  const dryRunner = new DryRunner(
    options.gateway,
    clock,
    settings.senderOnlyPolicies,
  );
  const tools = {
    ...options,
    dryRunner,
    journal,
    backups,
    recreations,
    facts,
    decide,
  };
  const executor = new RepairExecutor(tools);
  const memories: Prunable[] = [journal, { prune: () => backups.prune() }];
  const { restoreSource } = options;
  return {
    journal,
    backups,
    restoreSource,
    executor,
    facts,
    dryRunner,
    memories,
  };
}
