import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { AppUnderTest } from '../AppUnderTest';
import { applyCompliant } from '../cluster/compliant';
import { Kubectl } from '../cluster/Kubectl';

/** Applies an app in a dedicated namespace. */
export async function applyApp(
  kubectl: Kubectl,
  namespace: string,
  app: AppUnderTest,
): Promise<void> {
  await kubectl.apply(
    `apiVersion: v1\nkind: Namespace\nmetadata: {name: ${namespace}}`,
  );
  for (const file of app.manifests) {
    const text = await readFile(
      join(__dirname, '..', 'manifests', file),
      'utf8',
    );
    const objects = parseAllDocuments(text).map(each => each.toJS());
    if (app.servers) letShareNodes(objects, app.servers);
    await applyCompliant(kubectl, namespace, objects);
  }
}

function letShareNodes(objects: any[], servers: number): void {
  for (const { kind, spec } of objects) {
    if (kind !== 'StatefulSet') continue;
    spec.replicas = servers;
    const pod = spec.template.spec;
    const [podAffinityTerm] =
      pod.affinity.podAntiAffinity
        .requiredDuringSchedulingIgnoredDuringExecution;
    pod.affinity.podAntiAffinity = {
      preferredDuringSchedulingIgnoredDuringExecution: [
        { weight: 100, podAffinityTerm },
      ],
    };
    const [{ args }] = pod.containers;
    const expect = args.findIndex((arg: string) =>
      arg.startsWith('-bootstrap-expect='),
    );
    args[expect] = `-bootstrap-expect=${servers}`;
  }
}

/** Waits until all its pods are ready. */
export async function rolledOut(
  kubectl: Kubectl,
  namespace: string,
  app: AppUnderTest,
): Promise<void> {
  await kubectl.run(
    [
      '--namespace',
      namespace,
      'rollout',
      'status',
      `statefulset/${app.statefulSet}`,
      '--timeout=240s',
    ],
    { timeoutMs: 250_000 },
  );
}
