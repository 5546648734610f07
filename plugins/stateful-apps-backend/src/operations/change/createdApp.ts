import { completedSet } from '@stateful-apps/engine/status';
import { X509Certificate } from 'node:crypto';
import { CreatedApps } from '../../create/CreatedApps';
import { probeTargets } from '../../probe/probeTargets';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { UnfinishedError } from '../actions/errors';
import { requireInputs } from '../actions/objects';
import { retryFor } from '../actions/retryFor';
import { currentServer, runInServer } from '../actions/servers';

/** The kubelet updates a mounted Secret within its sync period and cache lifetime, a minute each by default. */
const SYNC_MS = 5 * 60_000;
const SYNC_PAUSE_MS = 5_000;
const RELOAD_MS = 20_000;

/** These writes bypass `LockCheckingGateway`. Writing a note fails just the same once the lock is lost. */
async function beforeWrite({
  createdApps,
  note,
}: ActionContext): Promise<CreatedApps> {
  if (!createdApps) throw new Error('This backend cannot change created apps.');
  await note('Writing with the create credential.');
  return createdApps;
}

export const applySettings: ActionHandler<'apply-settings'> = async (
  action,
  context,
) => {
  const apps = await beforeWrite(context);
  await apps.apply(context.run.ref, action, context.isRepeated);
  return 'The settings are applied.';
};

export const addPages: ActionHandler<'add-pages'> = async (
  { replicas },
  context,
) => {
  const apps = await beforeWrite(context);
  await apps.addPages(context.run.ref, replicas);
  return `All ${replicas} replicas have a page.`;
};

/** A repeated attempt issues another certificate, which is as good as the first. */
export const renewCertificate: ActionHandler<'renew-certificate'> = async (
  _,
  context,
) => {
  const { ref } = context.run;
  const apps = await beforeWrite(context);
  await apps.renewCertificate(ref, await apps.read(ref), false);
  return `Secret ${ref.name}-tls has a new certificate.`;
};

export const reloadCertificate: ActionHandler<'reload-certificate'> = async (
  _,
  context,
) => {
  const {
    run: { ref },
    signal,
    note,
  } = context;
  const apps = context.createdApps!;
  const pem = await apps.storedCertificate(ref);
  const { validTo, fingerprint256 } = new X509Certificate(pem);
  // The last full line is part of the signature, so no other certificate has it.
  const line = pem.match(/^\S{64}$/gm)!.at(-1)!;
  const targets = () => {
    const inputs = requireInputs(context);
    return probeTargets(ref, completedSet(inputs), inputs.pods);
  };
  const reload = async (pod: string) => {
    await retryFor(
      context,
      SYNC_MS,
      () =>
        runInServer(context, currentServer(context, pod), {
          command: 'reload-certificate',
          line,
        }),
      { pauseMs: SYNC_PAUSE_MS },
    );
    await retryFor(context, RELOAD_MS, async () => {
      const target = targets().find(it => it.pod === pod);
      const served = target && (await apps.servedCertificate(target, signal));
      if (!served?.expiresAt)
        throw new UnfinishedError(
          `${pod} was reloaded, but its certificate cannot be read: ${served?.error ?? 'it is not running.'}`,
        );
      if (served.fingerprint !== fingerprint256)
        throw new Error(
          `${pod} still serves another certificate, which expires at ${served.expiresAt}. Check its log.`,
        );
    });
  };
  const pods = targets()
    .map(({ pod }) => pod)
    .sort();
  if (pods.length === 0)
    throw new UnfinishedError(
      'No server is running. Each reads the new certificate when it starts.',
    );
  await note('Waiting for the kubelets to update the certificate file.');
  // One unreachable server must not leave the others with the old certificate.
  const errors = (await Promise.allSettled(pods.map(reload))).flatMap(it =>
    it.status === 'rejected' ? [it.reason] : [],
  );
  if (errors.length > 0)
    throw errors.find(it => !(it instanceof UnfinishedError)) ?? errors[0];
  return `The certificate served by ${pods.join(', ')} expires at ${new Date(validTo).toISOString()}.`;
};
