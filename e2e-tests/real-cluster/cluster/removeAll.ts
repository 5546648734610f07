import { Kubectl } from './Kubectl';

/** Deletes what a run created in the cluster, without waiting. */
export async function removeAll(
  kubectl: Kubectl,
  prefix: string,
): Promise<void> {
  await remove(
    kubectl,
    prefix,
    'validatingadmissionpolicybindings,validatingadmissionpolicies,mutatingwebhookconfigurations',
  );
  await remove(kubectl, prefix, 'namespaces,clusterroles,clusterrolebindings');
  // The read role includes a Role in the namespace of the node Leases.
  const leases = ['--namespace', 'kube-node-lease'];
  await remove(kubectl, prefix, 'roles,rolebindings', leases);
}

async function remove(
  kubectl: Kubectl,
  prefix: string,
  kinds: string,
  where: string[] = [],
): Promise<void> {
  const all = await kubectl.run([...where, 'get', kinds, '--output=name']);
  const ours = all
    .split('\n')
    .filter(name => name.split('/')[1]?.startsWith(`${prefix}-`));
  if (ours.length) {
    // A scenario's namespace may finish terminating after it was listed.
    const flags = ['--wait=false', '--ignore-not-found'];
    await kubectl.run([...where, 'delete', ...flags, ...ours]);
  }
}
