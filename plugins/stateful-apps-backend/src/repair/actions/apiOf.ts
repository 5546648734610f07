import {
  AppInputs,
  AppRef,
  completedSet,
} from '@stateful-apps/backstage-plugin-common';
import { RepairTarget } from '@stateful-apps/backstage-plugin-node';

/** Where the servers of an app have their HTTP API, and by which name the configuration knows them. */
export function consulApiOf(
  { name: app }: AppRef,
  inputs: AppInputs | undefined,
): Pick<RepairTarget, 'app' | 'scheme' | 'port' | 'tlsPort' | 'serverName'> {
  const { endpoint } = (inputs && completedSet(inputs))?.app ?? {};
  if (!endpoint) return { app };
  const { scheme, port, tlsPort, serverName } = endpoint;
  return { app, scheme, port, tlsPort, serverName };
}
