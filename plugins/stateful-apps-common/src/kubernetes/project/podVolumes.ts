import { asList, asName, asRecord, asText } from '../../lib/json';
import {
  PodVolumeFacts,
  StatefulSetFacts,
  VolumeMountFacts,
} from '../../model';

const POD_FIELDS = ['metadata.uid', 'status.podIP', 'status.podIPs'];
const NODE_FIELDS = ['spec.nodeName', 'status.hostIP', 'status.hostIPs'];

/** Whether a `subPathExpr` uses a variable that differs in the next pod, or on another node. */
function variesPer(
  expression: string,
  env: unknown,
): VolumeMountFacts['subPathPer'] {
  const fields = asList(env, 256).flatMap(item => {
    const { name, valueFrom } = asRecord(item) ?? {};
    const field = asRecord(asRecord(valueFrom)?.fieldRef)?.fieldPath;
    const isUsed =
      typeof name === 'string' && expression.includes(`$(${name})`);
    return isUsed && typeof field === 'string' ? [field] : [];
  });
  if (fields.some(field => POD_FIELDS.includes(field))) return 'pod';
  return fields.some(field => NODE_FIELDS.includes(field)) ? 'node' : undefined;
}

/** The volume mounts of a pod spec, without those of init containers. */
export function projectMounts(
  podSpec: Record<string, unknown> | undefined,
): VolumeMountFacts[] {
  const mounts: VolumeMountFacts[] = [];
  for (const item of asList(podSpec?.containers, 64)) {
    const container = asRecord(item);
    const containerName = asName(container?.name, 63);
    if (!container || !containerName) continue;
    for (const mountItem of asList(container.volumeMounts, 64)) {
      const mount = asRecord(mountItem);
      const volume = asName(mount?.name, 63);
      const mountPath = asText(mount?.mountPath, 256);
      if (!volume || !mountPath) continue;
      const facts: VolumeMountFacts = {
        container: containerName,
        volume,
        mountPath,
      };
      const subPath = asText(mount?.subPath ?? mount?.subPathExpr, 256);
      if (subPath) facts.subPath = subPath;
      const expression = asText(mount?.subPathExpr, 256);
      const per = expression && variesPer(expression, container.env);
      if (per) facts.subPathPer = per;
      if (mount?.readOnly === true) facts.readOnly = true;
      mounts.push(facts);
    }
  }
  return mounts;
}

/**
 * `.spec.volumes` of a pod or a template.
 *
 * @param podName - used to name the PVCs of ephemeral volumes. Omit it for a
 * template.
 */
export function projectVolumes(
  value: unknown,
  podName?: string,
): PodVolumeFacts[] {
  const volumes: PodVolumeFacts[] = [];
  for (const item of asList(value, 128)) {
    const volume = asRecord(item);
    const name = asName(volume?.name, 63);
    if (!volume || !name) continue;
    const source = Object.keys(volume).find(
      key => key !== 'name' && asRecord(volume[key]),
    );
    const facts: PodVolumeFacts = {
      name,
      source: asName(source, 63) ?? 'unknown',
    };
    const details = source === undefined ? undefined : asRecord(volume[source]);
    if (facts.source === 'persistentVolumeClaim') {
      const claimName = asName(details?.claimName, 253);
      if (claimName) facts.claimName = claimName;
    } else if (facts.source === 'ephemeral' && podName) {
      facts.claimName = `${podName}-${name}`;
    } else if (facts.source === 'emptyDir') {
      const medium = asName(details?.medium, 63);
      if (medium) facts.medium = medium;
    } else if (facts.source === 'hostPath') {
      const path = asText(details?.path, 256);
      if (path) facts.path = path;
    }
    volumes.push(facts);
  }
  return volumes;
}

/** The volumes that are the same in every pod. A PVC template overrides a volume of its name. */
export function templateOnly({
  templateVolumes,
  claimTemplates,
}: StatefulSetFacts): PodVolumeFacts[] {
  return templateVolumes.filter(({ name }) =>
    claimTemplates.every(it => it.name !== name),
  );
}

/** The PVCs that the pod template names. All replicas mount them, and nothing recreates them. @internal */
export function namedClaims(set: StatefulSetFacts): string[] {
  return templateOnly(set).flatMap(({ claimName }) => claimName ?? []);
}
