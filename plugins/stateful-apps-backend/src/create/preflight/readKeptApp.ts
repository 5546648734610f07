import {
  CreateAppRequest,
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  MANAGED_BY,
} from '@stateful-apps/backstage-plugin-common';
import {
  describeKeptApp,
  filledClaims,
  KeptApp,
} from '@stateful-apps/engine/create';
import { readKubeObject } from '../../gateway/kubeObject';
import { knownObjects } from './clusterReads';
import { PreflightSources } from './gatherPreflightFacts';

/**
 * Reads the PVCs that a request's replicas would mount and, if the app was
 * deleted, its settings. The watches may lag, and drop most annotations.
 *
 * @throws GatewayError
 */
export async function readKeptApp(
  request: CreateAppRequest,
  isDeleted: boolean,
  { gateway, lastSettings, watched, signal }: PreflightSources,
): Promise<{ filledOrdinals: number[]; kept?: KeptApp }> {
  const { cluster, namespace, name } = request.ref;
  const labels = { [LABEL_MANAGED_BY]: MANAGED_BY, [LABEL_INSTANCE]: name };
  const list = async (resource: 'persistentvolumeclaims' | 'secrets') => {
    const where = { cluster, namespace, resource, labels };
    return (await gateway.listObjects(where, { signal })).map(readKubeObject);
  };
  const claims = filledClaims(request, await list('persistentvolumeclaims'));
  const filledOrdinals = [...claims.keys()].sort((a, b) => a - b);
  if (!isDeleted || claims.size === 0) return { filledOrdinals };
  const secrets =
    request.options.kind === 'consul' ? await list('secrets') : [];
  const classes = knownObjects(watched, 'storageclasses');
  const kept = describeKeptApp(
    request,
    {
      claims: [...claims.values()],
      secrets: secrets.map(it => it.metadata.name),
      last: await lastSettings?.find(
        request.ref,
        [...claims.values()].map(it => it.metadata!.uid!),
      ),
    },
    classes.known ? classes.items.find(it => it.isDefault)?.name : undefined,
  );
  return { filledOrdinals, kept };
}
