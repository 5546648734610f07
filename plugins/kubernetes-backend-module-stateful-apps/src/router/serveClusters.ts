import { Request, Response } from 'express';
import { GatewayContext } from './GatewayContext';

/** All clusters of plugin-kubernetes, readable or not. */
export async function serveClusters(
  { directory }: GatewayContext,
  _request: Request,
  response: Response,
): Promise<void> {
  const clusters = (await directory.list()).map(cluster => {
    const apps = directory
      .settingsOf(cluster.name)
      .consul.filter(({ snapshotToken }) => snapshotToken)
      .map(({ namespace, name }) => `${namespace}/${name}`);
    return apps.length > 0 ? { ...cluster, snapshotTokenApps: apps } : cluster;
  });
  response.json({ clusters });
}
