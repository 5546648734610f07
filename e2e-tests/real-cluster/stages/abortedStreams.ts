import { APPS } from '../AppUnderTest';
import { appPath } from '../backend/appPath';
import { CLUSTER } from '../backend/settings';
import { refOf, Run } from '../Run';
import { leaveNothingOpen } from './leaveNothingOpen';

/**
 * Clients that close their browser leave no connection open to the API server.
 */
export async function abortedStreams(run: Run): Promise<void> {
  const ref = refOf(run, APPS.web);
  await leaveNothingOpen(run, 'event streams', `${appPath(ref)}/events`);
  const [pod] = await run.kubectl.get([
    ...['--namespace', ref.namespace, 'pod/web-0'],
  ]);
  await leaveNothingOpen(
    run,
    'watches of the gateway',
    `/api/kubernetes/stateful-apps-gateway/v1/clusters/${CLUSTER}/resources/pods/watch?timeoutSeconds=300&resourceVersion=${pod.metadata.resourceVersion}`,
  );
}
