import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Act } from './ActionContext';
import { apiOf } from './apiOf';
import { backupNames } from './backupNames';
import { keep } from './keep';
import { diskOf, requireRoomToSave } from './room';
import { saveCopy } from './saveData';
import { targetOf } from './targetOf';

/** Where access control is on, Consul wants a token for it that the configuration does not have; the files need none. */
export const saveSnapshot: Act<'save-snapshot'> = async (
  { server },
  context,
) => {
  const { ref } = context.run;
  const target = { ...targetOf(ref, server), ...apiOf(ref, context.inputs()) };
  const name = backupNames.snapshot(server);
  await requireRoomToSave(context, server.pod, await diskOf(context, target));
  try {
    await keep(
      context,
      { target, content: 'snapshot' },
      { name, expected: 'snapshot' },
    );
  } catch (error) {
    if (!(error instanceof GatewayError && error.reason === 'invalid')) {
      throw error;
    }
    await context.note(`Consul gives no snapshot: ${error.message}`);
    await saveCopy(server, context);
    return `The data of ${server.pod} are in Backstage's database, encrypted, for a week.`;
  }
  return "A snapshot of all data is in Backstage's database, encrypted, for a week.";
};
