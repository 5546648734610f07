import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { PolicyRule } from 'practice-cluster';
import { parseAllDocuments } from 'yaml';

/** The rules of a ClusterRole of docs/rbac, as if it were bound in these namespaces. */
export async function rulesOf(
  file: string,
  role: string,
  namespaces: string[],
): Promise<PolicyRule[]> {
  const path = resolve(__dirname, '../../../../../docs/rbac', file);
  for (const document of parseAllDocuments(await readFile(path, 'utf8'))) {
    const { kind, metadata, rules } = document.toJS();
    if (kind !== 'ClusterRole' || metadata.name !== role) continue;
    return rules.map((rule: PolicyRule) => ({ ...rule, namespaces }));
  }
  throw new Error(`${file} has no ClusterRole ${role}`);
}
