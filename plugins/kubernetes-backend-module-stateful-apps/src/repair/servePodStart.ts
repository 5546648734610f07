import {
  PodStartFacts,
  RequiredObjectFacts,
} from '@stateful-apps/backstage-plugin-common';
import {
  RawSet,
  replicaPod,
  templateOfRevision,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  REPAIR_RESOURCES,
} from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { z } from 'zod';
import { getObject } from '../apiServer/objects';
import { runInContainer } from '../apiServer/runInContainer';
import { GatewayContext, requestSignal, withAudit } from '../http/context';
import { objectRequest } from '../http/objectRequest';
import { parameterSchemas, parseRequest } from '../http/parameters';
import { compareWithKeyring, configuredKeys, ReadObject } from './gossipKey';
import { RequiredObject, requiredObjects } from './requiredObjects';

const { cluster, namespace, objectName } = parameterSchemas;

const parameters = z.object({
  cluster,
  namespace,
  name: objectName,
  revision: objectName,
});

/** The server whose keyring is read. Without it, the gossip key is not checked. */
const keyringSchema = z.object({
  pod: objectName,
  podUid: z.string().max(128),
  container: objectName,
  dataDir: z.string().max(256).startsWith('/'),
});

/** A plan waits for this check. */
const TIMEOUT_MS = 15_000;
const MAX_BYTES = 4 * 1024 * 1024;
/** Further objects are reported as unknown. */
const MAX_OBJECTS = 32;

/** The first pod as the StatefulSet controller would submit it. */
function podOf(
  setObject: unknown,
  revisionObject: unknown,
  revision: string,
): ReturnType<typeof replicaPod> {
  const set = setObject as RawSet | undefined;
  const template = templateOfRevision(revisionObject);
  if (!set || !template) {
    throw new GatewayError(
      'not-found',
      `The StatefulSet or its revision ${revision} was not found.`,
    );
  }
  return replicaPod(set, template, set.spec.ordinals?.start ?? 0, revision);
}

const values = z.record(z.string(), z.unknown()).nullish();

const objectSchema = z.object({
  metadata: z.object({
    creationTimestamp: z.string().optional(),
    managedFields: z
      .array(z.object({ time: z.string().optional() }))
      .default([]),
  }),
  data: values,
  binaryData: values,
});

/** Only the object's existence, key names and age leave the gateway. */
function describeObject(
  keys: readonly string[],
  object: unknown,
): Pick<RequiredObjectFacts, 'state' | 'missingKeys' | 'changedAt'> {
  if (object === undefined) return { state: 'missing' };
  const parsed = objectSchema.safeParse(object).data;
  if (!parsed) return { state: 'unknown' };
  const { metadata, data, binaryData } = parsed;
  const present = Object.keys({ ...data, ...binaryData });
  const times = metadata.managedFields.flatMap(({ time }) => time ?? []);
  return {
    state: 'present',
    missingKeys: keys.filter(key => !present.includes(key)),
    changedAt: times.sort().at(-1) ?? metadata.creationTimestamp,
  };
}

/** Checks the ConfigMaps, Secrets and gossip key that a pod of one revision needs. Changes nothing. */
export async function servePodStart(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const { client, shutdown } = context;
  const meta = parseRequest(request, parameters);
  const { revision } = meta;
  const signal = requestSignal(response, shutdown, TIMEOUT_MS);
  const requestFor = (
    resource: { group: string; version: string; name: string },
    name?: string,
  ) =>
    objectRequest(context, { ...meta, use: 'repair', resource, name }, signal);
  const read = async (...what: Parameters<typeof requestFor>) =>
    getObject(client, await requestFor(...what));
  const contents: ReadObject[] = [];
  // Neither key leaves the gateway, also not in an error.
  const checkGossipKey = async (
    podSpec: unknown,
  ): Promise<PodStartFacts['gossipKey']> => {
    const server = keyringSchema.safeParse(request.query).data;
    const keys = server && configuredKeys(podSpec, server.container, contents);
    if (!server || !keys?.length) return undefined;
    const { segments: _, ...upstream } = await requestFor(
      REPAIR_RESOURCES.pods,
    );
    const { stdout } = await runInContainer(client, upstream, {
      ...server,
      namespace: meta.namespace,
      uid: server.podUid,
      command: ['cat', `${server.dataDir}/serf/local.keyring`],
      maxBytes: MAX_BYTES,
    });
    return compareWithKeyring(keys, stdout);
  };
  const check = async (
    { keys, ...object }: RequiredObject,
    index: number,
  ): Promise<RequiredObjectFacts> => {
    const unknown = { ...object, state: 'unknown' as const };
    const isName = objectName.safeParse(object.name).success;
    if (index >= MAX_OBJECTS || !isName) return unknown;
    const name = object.kind === 'Secret' ? 'secrets' : 'configmaps';
    return read({ group: '', version: 'v1', name }, object.name).then(
      found => {
        contents.push({ ...object, object: found });
        return { ...object, ...describeObject(keys, found) };
      },
      () => unknown,
    );
  };
  const event = { eventId: 'stateful-apps-repair-pod-start-check', meta };
  const facts = await withAudit(context, request, event, async () => {
    const pod = podOf(
      await read(REPAIR_RESOURCES.statefulsets, meta.name),
      await read(REPAIR_RESOURCES.controllerrevisions, revision),
      revision,
    );
    const objects = await Promise.all(requiredObjects(pod.spec).map(check));
    const gossipKey = await checkGossipKey(pod.spec).catch(() => undefined);
    return { revision, objects, gossipKey } satisfies PodStartFacts;
  });
  response.json(facts);
}
