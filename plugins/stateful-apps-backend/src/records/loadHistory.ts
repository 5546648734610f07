import { PluginContext } from '../context/createContext';
import { ClaimRecords } from './ClaimRecords';
import { DatabaseHistoryStore } from './DatabaseHistoryStore';
import { Lineages } from './Lineages';

/** Loads what statuses remember across restarts. */
export async function loadHistory(context: PluginContext) {
  const { knex, retry } = context;
  return {
    history: new DatabaseHistoryStore(knex),
    lineages: await retry.run(() => Lineages.load(context)),
    claimRecords: await retry.run(() => ClaimRecords.load(context)),
  };
}
