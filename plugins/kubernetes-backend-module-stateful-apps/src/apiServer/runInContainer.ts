import {
  ContainerResult,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { PassThrough } from 'node:stream';
import { ApiServerClient, UpstreamRequest } from './ApiServerClient';
import { requireSuccess } from './errors';
import { ExecCommand, execCommand } from './exec';
import { Pod, requirePod } from './objects';
import { changeOnce } from './writes';

/** Which container of which pod, and what to run there. */
interface ContainerCommand
  extends Pick<
    ExecCommand,
    'container' | 'command' | 'maxBytes' | 'stdin' | 'stdout'
  > {
  namespace: string;
  pod: string;
  uid: string;
  /** Left out where any of this pod's will do. */
  containerId?: string;
  /** Whether it changes something; what breaks off is then told as not known. */
  isWrite?: boolean;
}

/**
 * Runs one of the known commands in the container that is meant. Kubernetes'
 * exec knows no uid, so that the pod is looked at first: a pod that takes its
 * place in between is asked what any pod of this name would be, and nothing
 * that could harm it.
 */
export async function runInContainer(
  client: ApiServerClient,
  request: Omit<UpstreamRequest, 'segments' | 'headers'>,
  command: ContainerCommand,
): Promise<ContainerResult> {
  const { namespace, pod } = command;
  requireRunning(await requirePod(client, request, command), command);
  const connection = await client.connect(request);
  const run = () =>
    execCommand(connection, {
      ...command,
      ...request,
      segments: ['api', 'v1', 'namespaces', namespace, 'pods', pod, 'exec'],
    });
  return command.isWrite ? changeOnce(run) : run();
}

function requireRunning(
  { spec, status }: Pod,
  { pod, container, containerId }: ContainerCommand,
): void {
  if (!spec.containers.some(({ name }) => name === container)) {
    throw new GatewayError(
      'not-found',
      `Pod ${pod} has no container ${container}.`,
    );
  }
  const found = status.containerStatuses.find(({ name }) => name === container);
  if (!found?.state?.running) {
    throw new GatewayError(
      'unreachable',
      `Container ${container} of pod ${pod} is not running.`,
    );
  }
  if (containerId !== undefined && found.containerID !== containerId) {
    throw new GatewayError(
      'conflict',
      `Container ${container} of pod ${pod} was restarted: its ID is ${found.containerID}, not ${containerId}.`,
    );
  }
}

/** What a command writes, as it comes; throws at its end unless the command was successful. */
export async function* readFromContainer(
  client: ApiServerClient,
  request: Omit<UpstreamRequest, 'segments' | 'headers'>,
  command: ContainerCommand,
): AsyncGenerator<Uint8Array, void, undefined> {
  const stdout = new PassThrough();
  runInContainer(client, request, { ...command, stdout })
    .then(requireSuccess)
    .then(
      () => stdout.end(),
      error => stdout.destroy(error),
    );
  yield* stdout;
}
