import { ServerPin } from '@stateful-apps/backstage-plugin-common';
import { whyNotVersionStep } from '@stateful-apps/backstage-plugin-common/internal';
import { podOfAction } from '@stateful-apps/engine/operations';
import {
  readTemplate,
  restoreInScratchPod,
  startScratchPod,
} from '../../consulBackups/rehearsal/rehearse';
import { digestSnapshot } from '../../consulBackups/archive/contents';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { errorSentence, mustRetry, openBackup } from '../actions/backupSource';
import { freePodName } from '../actions/rescuePod';
import { backupNames } from '../actions/saveData';
import { runInServer } from '../actions/servers';

/** Reads the snapshot that the run's backup step stored. `undefined` if ACLs allowed only a copy of the files. */
async function findSnapshot(
  context: ActionContext,
  server: ServerPin,
): Promise<(() => AsyncIterable<Uint8Array>) | undefined> {
  const { run, backups } = context;
  const id = run.steps
    .flatMap(it => it.notes)
    .findLast(it => it.backup)?.backup;
  if (id) return (await openBackup(context, id)).read;
  const name = backupNames.snapshot(server);
  if (!(await backups.list(run.id)).some(it => it.name === name))
    return undefined;
  return async function* read() {
    yield* (await backups.read(run.id, name)) ?? [];
  };
}

const prove: ActionHandler<'prove-image'> = async (action, context) => {
  const { server, rescuePod: name, image, versions } = action;
  const { id, ref } = context.run;
  await freePodName(context, name);
  const isEnterprise = versions.some(it => it.includes('+ent'));
  const { app, ...template } = await readTemplate(
    { ...context, ref },
    context.inputs(),
  );
  const scratch = {
    ...context,
    ref,
    start: context,
    pod: podOfAction(app, action, { ...template, id }),
    trial: {
      onOutput: (output: string) =>
        context.note('Consul printed an error.', { output }),
    },
  };
  const target = await startScratchPod(scratch);
  const output = await runInServer(context, target, {
    command: 'read-version',
  });
  const [, version] =
    /^Consul v(\d+\.\d+\.\d+[\w.+-]{0,40})/m.exec(output) ?? [];
  if (!version) throw new Error('It reports no Consul version.');
  await context.note(`${image} is Consul ${version}.`, { version });
  const problem = versions
    .map(from => whyNotVersionStep(from, version))
    .find(Boolean);
  if (problem) throw new Error(problem);
  const read = !isEnterprise && (await findSnapshot(context, server));
  if (!read)
    return `The image starts. The backup was not tested on it, because that requires a ${isEnterprise ? 'license' : 'snapshotToken'}.`;
  const { error } = await restoreInScratchPod(
    scratch,
    target,
    read,
    await digestSnapshot(read()),
  );
  if (error) throw new Error(error);
  return `Consul ${version} restored the backup, and has the same data.`;
};

/** Tests a Consul image before any server gets it. A later step deletes the scratch pod, also after a failure. */
export const proveImage: ActionHandler<'prove-image'> = (action, context) =>
  prove(action, context).catch(error => {
    if (mustRetry(context, error)) throw error;
    throw new Error(
      `${action.image} failed its test. ${errorSentence(error)} No server was stopped.`,
    );
  });
