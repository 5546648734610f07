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
  /** If absent, any instance of the container is accepted. */
  containerId?: string;
  /** If a write is interrupted, its outcome is reported as unknown. */
  isWrite?: boolean;
}

/**
 * Runs a known command in the expected container. Kubernetes' exec takes no
 * UID, so the pod is checked first. If the pod is replaced in between, the new
 * pod gets the command; the commands are harmless to it.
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

/** Streams a command's stdout. Throws at the end if the command failed. */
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
