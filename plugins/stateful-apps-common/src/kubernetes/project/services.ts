import { asInteger, asList, asName, asRecord } from '../../lib/json';
import { EndpointSliceFacts, ServiceFacts } from '../../model';
import { projectLabels, projectMeta, projectNames } from './metadata';

function projectPorts(value: unknown): ServiceFacts['ports'] {
  const ports: ServiceFacts['ports'] = [];
  for (const item of asList(value, 64)) {
    const entry = asRecord(item);
    const port = asInteger(entry?.port);
    if (port === undefined) continue;
    const name = asName(entry?.name, 63);
    const target =
      asInteger(entry?.targetPort)?.toString() ?? asName(entry?.targetPort, 63);
    ports.push({
      ...(name && { name }),
      port,
      ...(target && { targetPort: target }),
    });
  }
  return ports;
}

/** Projects a Service. */
export function projectService(raw: unknown): ServiceFacts | undefined {
  const meta = projectMeta(raw, true);
  if (!meta) return undefined;
  const spec = asRecord(meta.object.spec);
  const type = asName(spec?.type, 63);
  return {
    ...meta.facts,
    headless: spec?.clusterIP === 'None',
    ...(type && type !== 'ClusterIP' && { type }),
    selector: projectLabels(spec?.selector),
    publishNotReadyAddresses: spec?.publishNotReadyAddresses === true,
    ports: projectPorts(spec?.ports),
  };
}

type EndpointFacts = EndpointSliceFacts['endpoints'][number];

function projectEndpoint(item: unknown): EndpointFacts | undefined {
  const endpoint = asRecord(item);
  if (!endpoint) return undefined;
  const facts: EndpointFacts = {
    addresses: projectNames(endpoint.addresses, { entries: 8, length: 253 }),
    // The API defines a missing value as ready.
    ready: asRecord(endpoint.conditions)?.ready !== false,
  };
  const hostname = asName(endpoint.hostname, 63);
  if (hostname) facts.hostname = hostname;
  const target = asRecord(endpoint.targetRef);
  const targetPod =
    target?.kind === 'Pod' ? asName(target.name, 253) : undefined;
  if (targetPod) facts.targetPod = targetPod;
  return facts;
}

/** Projects an EndpointSlice. */
export function projectEndpointSlice(
  raw: unknown,
): EndpointSliceFacts | undefined {
  const meta = projectMeta(raw, true);
  if (!meta) return undefined;
  const facts: EndpointSliceFacts = { ...meta.facts, endpoints: [] };
  const labels = asRecord(meta.metadata.labels);
  const serviceName = asName(labels?.['kubernetes.io/service-name'], 63);
  if (serviceName) facts.serviceName = serviceName;
  for (const item of asList(meta.object.endpoints, 1000)) {
    const endpoint = projectEndpoint(item);
    if (endpoint) facts.endpoints.push(endpoint);
  }
  return facts;
}
