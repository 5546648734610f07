import { z } from 'zod';
import { consulAccessFor } from '../clusters/accessTo';
import { ConsulAccess } from '../clusters/ConsulAccess';
import { TextSetting } from '../clusters/TextSetting';
import { UpstreamRequest } from '../apiServer/ApiServerClient';
import { TunnelTarget } from '../consul/tunnel/MemberTunnels';
import { GatewayContext } from '../router/GatewayContext';
import { WriteTarget, writeTarget } from '../http/writeTarget';
import { repairSchemas } from './schemas';

/** The container that a repair request addresses. */
export type Target = z.infer<typeof repairSchemas.target>;

/** The cluster, credential and deadlines of a repair request. */
export type Upstream = Omit<UpstreamRequest, 'segments' | 'headers'>;

/** A port-forward to Consul's API, and the token to send through it. */
export interface Tunnel {
  end: TunnelTarget;
  access: ConsulAccess;
  token?: TextSetting;
}

/** The cluster of a repair request. Its settings include the access that the app's own Secrets give. */
export async function repairTarget(
  context: GatewayContext,
  target: Target,
): Promise<WriteTarget> {
  const found = await writeTarget(context, { ...target, use: 'repair' });
  const server = { ...target, uid: target.podUid };
  const { settings } = await context.appSecrets.settingsFor(found, server);
  return { ...found, settings };
}

/**
 * The tunnel for a command, or `undefined` if the command goes through the API
 * server's proxy or the `consul` CLI in the container. An entry with only a
 * read token gets none: the container may have a stronger token of its own.
 */
export function commandTunnel(
  upstream: Upstream,
  target: Target,
): Tunnel | undefined {
  const access = consulAccessFor(upstream.settings, target);
  if (!access) return undefined;
  const token =
    (target.credential === 'snapshot' && access.snapshotToken) ||
    access.repairToken;
  if (!token && access.token) return undefined;
  return { end: endOf(upstream, target), access, token };
}

/** The tunnel for saving or restoring a snapshot, or `undefined` if the CLI does it. */
export function snapshotTunnel(
  upstream: Upstream,
  target: Target,
): Tunnel | undefined {
  const access = consulAccessFor(upstream.settings, target);
  if (!access) return undefined;
  const { snapshotToken: token } = access;
  if (!token && (access.token || access.repairToken)) return undefined;
  return { end: endOf(upstream, target), access, token };
}

/** The config entry that has, or would have, the target's tokens. */
export function accessConfigKey(
  { settings }: Upstream,
  target: Target,
): string {
  const { cluster, namespace, app } = target;
  return (
    consulAccessFor(settings, target)?.at ??
    `statefulApps.clusters['${cluster}'].consul['${namespace}/${app}']`
  );
}

function endOf(
  { cluster, settings, signal, headTimeoutMs }: Upstream,
  target: Target,
): TunnelTarget {
  return {
    ...target,
    ...{ cluster, settings, signal },
    uid: target.podUid,
    timeoutMs: headTimeoutMs,
  };
}
