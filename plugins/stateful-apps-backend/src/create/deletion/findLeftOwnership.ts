import { ServiceUnavailableError } from '@backstage/errors';
import {
  AppRef,
  commonOwnership,
  Ownership,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  CreateGateway,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { findObjects } from '../findObjects';

/**
 * To whom what is left of an app belongs; to nobody where a StatefulSet stands.
 *
 * @throws ServiceUnavailableError where the cluster does not answer.
 */
export async function findLeftoverOwnership(
  gateway: CreateGateway,
  ref: AppRef,
): Promise<Ownership | undefined> {
  try {
    const left = await findObjects(gateway, ref, undefined);
    const stands = left.some(({ resource }) => resource === 'statefulsets');
    return stands
      ? undefined
      : commonOwnership(left.map(({ object }) => object));
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    throw new ServiceUnavailableError(
      `Whose ${stringifyAppRef(ref)} was cannot be read: ${error.message}`,
      error,
    );
  }
}
