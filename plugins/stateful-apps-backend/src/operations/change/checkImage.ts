import { RepairAction } from '@stateful-apps/backstage-plugin-common';
import { isPullStuck } from '@stateful-apps/backstage-plugin-common/internal';
import { podOfAction, readConfigCheck } from '@stateful-apps/engine/operations';
import { readTemplate } from '../../consulBackups/rehearsal/rehearse';
import { sleep } from '../../lib/clock';
import { containerState } from '../../pods/podObject';
import { PodStartWait } from '../../pods/PodStartWait';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { errorSentence, mustRetry } from '../actions/backupSource';
import { appObjectRef } from '../actions/objects';
import { objectRef, readPod } from '../actions/pods';
import { freePodName } from '../actions/rescuePod';

type Action = Extract<RepairAction, { type: 'check-image' }>;

const POLL_MS = 1_000;

/** The test has run, and the image has failed it. */
class ImageError extends Error {}

/**
 * Waits until the pod's container has ended, or cannot be created from its image.
 *
 * @param needsNode - Whether to wait for a node, which an autoscaler may add.
 */
async function awaitEnd(
  context: ActionContext,
  { rescuePod: name, container }: Action,
  needsNode: boolean,
): Promise<{ log?: string; reason?: string }> {
  const { clock, signal } = context;
  const wait = new PodStartWait(context);
  for (;;) {
    const pod = await readPod(context, name);
    const { status } = pod ?? {};
    const { waiting, terminated } = containerState(pod, container);
    if (terminated)
      return { log: terminated.message, reason: terminated.reason };
    if (waiting?.reason?.startsWith('CreateContainer'))
      return { reason: waiting.message };
    if (isPullStuck(waiting?.reason))
      throw new ImageError(`The image cannot be pulled: ${waiting?.message}`);
    const unscheduled = status?.conditions?.find(
      it => it.type === 'PodScheduled',
    )?.message;
    const why = (!needsNode && unscheduled) || (await wait.whyOver(pod));
    if (why) throw new Error(`The scratch pod did not finish: ${why}`);
    await sleep(clock, POLL_MS, signal);
    signal.throwIfAborted();
  }
}

async function check(action: Action, context: ActionContext): Promise<string> {
  const {
    run: { id, ref },
    gateway,
    signal,
    note,
  } = context;
  const { rescuePod: name, image, withConfig = false } = action;
  await freePodName(context, name);
  const { app, ...template } = await readTemplate(
    { ...context, ref },
    context.inputs(),
  );
  const pod = podOfAction(app, action, { ...template, id });
  await gateway.createObject(
    (withConfig ? appObjectRef : objectRef)(context, 'pods', name),
    pod,
    { signal },
  );
  const { log, reason } = await awaitEnd(context, action, withConfig);
  if (!withConfig) return `${image} can be pulled.`;
  if (!log)
    throw new ImageError(
      `Consul did not run with the servers' configuration: ${reason}`,
    );
  const { outcome, output } = readConfigCheck(pod.spec, log, name);
  const caveat = template.like.initContainers?.length
    ? ' Files that an init container writes were not tested.'
    : '';
  if (outcome === 'started')
    return `Consul started with the servers' configuration.${caveat}`;
  if (outcome === 'valid')
    return `The configuration files that the arguments name are valid. Consul was not started with them.${caveat}`;
  await note('Consul printed an error.', { output });
  if (outcome === 'incomplete')
    return "The configuration was not tested: it needs a file or a script that only the servers' own pods have.";
  throw new ImageError(
    "It does not start with the servers' configuration. This step quotes Consul's error if you may read the app's logs. Correct the configuration; a new Consul can require a new chart.",
  );
}

/** Tests an image before any pod gets it. A later step deletes the scratch pod, also after a failure. */
export const checkImage: ActionHandler<'check-image'> = (action, context) =>
  check(action, context).catch(error => {
    if (mustRetry(context, error)) throw error;
    // A full quota or a policy against this pod does not keep a replica from being replaced.
    if (!action.withConfig && !(error instanceof ImageError))
      return `It is unknown whether ${action.image} can be pulled. ${errorSentence(error)}`;
    throw new Error(
      `${action.image} failed its test. ${errorSentence(error)} No pod was stopped.`,
    );
  });
