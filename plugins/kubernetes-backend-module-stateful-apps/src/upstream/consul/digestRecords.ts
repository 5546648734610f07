import { ContainerResult } from '@stateful-apps/backstage-plugin-node';
import { ConsulApi } from './ConsulApi';
import { digestKeys } from '../../consul/digests';
import { digestList } from './digestList';

/** What is compared besides keys and values. */
const LISTS: Readonly<Record<string, readonly string[]>> = {
  nodes: ['catalog', 'nodes'],
  services: ['catalog', 'services'],
  'ACL tokens': ['acl', 'tokens'],
  'ACL policies': ['acl', 'policies'],
  'ACL roles': ['acl', 'roles'],
};

/**
 * What one server has, as lines by which it can be compared with others: the
 * kind of records, the index of the last change in them, and their digest. What
 * the token may not see all of has its kind alone. The keys come last, as only
 * they are followed for a while.
 */
export async function digestRecords(api: ConsulApi): Promise<ContainerResult> {
  const lines: string[] = [];
  for (const [kind, path] of Object.entries(LISTS)) {
    const listed = await digestList(api, path);
    if (listed && listed.exitCode !== 0) return listed;
    if (listed) lines.push(`${kind}: ${listed.stdout}`.trim());
  }
  const keys = await digestKeys(api);
  if ('exitCode' in keys) return keys;
  const digests = keys.length > 0 ? keys : [''];
  lines.push(...digests.map(line => `keys and values: ${line}`.trim()));
  return { exitCode: 0, stdout: lines.join('\n'), stderr: '' };
}
