import { PassThrough } from 'node:stream';
import { ApiServerClient, UpstreamRequest } from '../apiServer/ApiServerClient';
import { requireSuccess } from './requireSuccess';
import { ContainerCommand, runInContainer } from '../apiServer/runInContainer';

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
