import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { ActionHandler } from './ActionContext';
import { consulApiOf } from './apiOf';
import { backupNames } from './backupNames';
import { saveVerified } from './keep';
import { readDiskSpace, requireSpaceForBackup } from './diskSpace';
import { saveCopy } from './saveData';
import { targetOf } from './targetOf';

/** Where access control is on, Consul wants a token for it that the configuration does not have; the files need none. */
export const saveSnapshot: ActionHandler<'save-snapshot'> = async (
  { server },
  context,
) => {
  const { ref } = context.run;
  const target = {
    ...targetOf(ref, server),
    ...consulApiOf(ref, context.inputs()),
  };
  const name = backupNames.snapshot(server);
  await requireSpaceForBackup(
    context,
    server.pod,
    await readDiskSpace(context, target),
  );
  try {
    await saveVerified(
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
