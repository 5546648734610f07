import { VolumeMountFacts } from '../../model';
import { asList } from '../../raw/asList';
import { asName } from '../../raw/asName';
import { asRecord } from '../../raw/asRecord';
import { asText } from '../../raw/asText';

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

/** The volume mounts of the containers of a pod spec, init containers aside. @internal */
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
      mounts.push(facts);
    }
  }
  return mounts;
}
