import {
  GatewayError,
  outcomeUnknown,
} from '@stateful-apps/backstage-plugin-node';

/** Makes a change, once, and says where it is not known whether it was made. */
export async function changeOnce<T>(change: () => Promise<T>): Promise<T> {
  try {
    return await change();
  } catch (error) {
    throw error instanceof GatewayError ? outcomeUnknown(error) : error;
  }
}
