import {
  PodStartFacts,
  RequiredObjectFacts,
} from '@stateful-apps/backstage-plugin-common';
import { classifyAdmission } from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  REPAIR_RESOURCES,
} from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { z } from 'zod';
import { ApiServerClient, UpstreamRequest } from '../apiServer/ApiServerClient';
import { readBody } from '../apiServer/body';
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

/** A plan waits for this check, and an admission webhook has 10 s by default. */
const TIMEOUT_MS = 15_000;
const MAX_BYTES = 4 * 1024 * 1024;
/** Further objects are reported as unknown. */
const MAX_OBJECTS = 32;

const setSchema = z.object({
  metadata: z.object({ name: z.string(), uid: z.string() }),
  spec: z.object({
    serviceName: z.string().optional(),
    ordinals: z.object({ start: z.number().optional() }).optional(),
    volumeClaimTemplates: z
      .array(z.object({ metadata: z.object({ name: z.string() }) }))
      .default([]),
  }),
});

const texts = z.record(z.string(), z.string()).optional();

const revisionSchema = z.object({
  data: z.object({
    spec: z.object({
      template: z.object({
        metadata: z.object({ labels: texts, annotations: texts }).optional(),
        spec: z.looseObject({
          volumes: z.array(z.looseObject({ name: z.string() })).default([]),
        }),
      }),
    }),
  }),
});

/** The first pod as the StatefulSet controller would submit it. */
function podOf(setObject: unknown, revisionObject: unknown, revision: string) {
  const set = setSchema.safeParse(setObject).data;
  const template =
    revisionSchema.safeParse(revisionObject).data?.data.spec.template;
  if (!set || !template) {
    throw new GatewayError(
      'not-found',
      `The StatefulSet or its revision ${revision} was not found.`,
    );
  }
  const ordinal = set.spec.ordinals?.start ?? 0;
  const name = `${set.metadata.name}-${ordinal}`;
  const claims = set.spec.volumeClaimTemplates.map(({ metadata }) => ({
    name: metadata.name,
    persistentVolumeClaim: { claimName: `${metadata.name}-${name}` },
  }));
  const others = template.spec.volumes.filter(volume =>
    claims.every(claim => claim.name !== volume.name),
  );
  const owner = { apiVersion: 'apps/v1', kind: 'StatefulSet', ...set.metadata };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      annotations: template.metadata?.annotations,
      labels: {
        ...template.metadata?.labels,
        'apps.kubernetes.io/pod-index': String(ordinal),
        'controller-revision-hash': revision,
        'statefulset.kubernetes.io/pod-name': name,
      },
      ownerReferences: [{ ...owner, controller: true }],
    },
    spec: {
      ...template.spec,
      hostname: name,
      subdomain: set.spec.serviceName || undefined,
      volumes: [...claims, ...others],
    },
  };
}

async function dryRun(
  client: ApiServerClient,
  pods: UpstreamRequest,
  pod: object,
): Promise<PodStartFacts['admission']> {
  try {
    await client.request(
      {
        ...pods,
        method: 'POST',
        query: { dryRun: 'All' },
        headers: { ...pods.headers, 'content-type': 'application/json' },
        body: JSON.stringify(pod),
      },
      response => readBody(response, MAX_BYTES),
    );
    return { outcome: 'admitted' };
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    const { reason, message } = error;
    // Admission runs before the name is found to be taken.
    if (reason === 'conflict' && message.endsWith('already exists')) {
      return { outcome: 'admitted' };
    }
    return { outcome: classifyAdmission(message), message };
  }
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

/** Checks whether a pod of one revision of a StatefulSet could start now. Changes nothing. */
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
    const [admission, objects] = await Promise.all([
      dryRun(client, await requestFor(REPAIR_RESOURCES.pods), pod),
      Promise.all(requiredObjects(pod.spec).map(check)),
    ]);
    const gossipKey = await checkGossipKey(pod.spec).catch(() => undefined);
    return { revision, admission, objects, gossipKey } satisfies PodStartFacts;
  });
  response.json(facts);
}
