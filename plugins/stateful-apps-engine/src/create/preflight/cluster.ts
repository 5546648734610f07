import { PreflightFinding } from '../../common';
import { PreflightFacts } from './PreflightFacts';

const check = 'cluster';

export function clusterFindings({
  request,
  cluster,
}: PreflightFacts): PreflightFinding[] {
  const name = request.ref.cluster;
  if (!cluster.enabled) {
    const choices = cluster.choices.join(', ');
    return [
      {
        check,
        level: 'refusal',
        sentence: `Creating apps is not enabled for cluster ${name}.`,
        next: choices
          ? `Choose one of ${choices}, or add it to \`statefulApps.create.clusters\`.`
          : 'Add it to `statefulApps.create.clusters`.',
      },
    ];
  }
  if (cluster.unreachable !== undefined) {
    return [
      {
        check,
        level: 'refusal',
        sentence: `Cannot write to cluster ${name}: ${cluster.unreachable}`,
        next: 'Retry once the cluster is reachable.',
      },
    ];
  }
  return [
    {
      check,
      level: 'pass',
      sentence: `Cluster ${name} is reachable and enabled for creating apps.`,
    },
  ];
}

export function namespaceFindings({
  request,
  cluster,
  namespace,
}: PreflightFacts): PreflightFinding[] {
  const name = request.ref.namespace;
  const finding = (
    level: PreflightFinding['level'],
    sentence: string,
    next?: string,
  ): PreflightFinding[] => [
    { check: 'namespace', level, sentence, ...(next && { next }) },
  ];
  // Namespaces are checked only in an enabled cluster.
  if (!cluster.enabled) return [];
  if (!namespace.enabled) {
    const choices = namespace.choices.join(', ');
    return finding(
      'refusal',
      `Creating apps is not enabled for namespace ${name}.`,
      `${
        choices ? `Choose one of ${choices}, or add` : 'Add'
      } it to the cluster’s \`namespaces\` in \`statefulApps.create.clusters\`.`,
    );
  }
  switch (namespace.state) {
    case 'exists':
      return finding('pass', `Namespace ${name} exists.`);
    case 'terminating':
      return finding(
        'refusal',
        `Namespace ${name} is terminating and accepts no new objects.`,
        'Wait until it is deleted, or choose another namespace.',
      );
    case 'unknown':
      return finding(
        'unknown',
        `Cannot check whether namespace ${name} exists: ${namespace.message ?? 'no reason was given.'}`,
        'If it does not exist, creation fails at the first object.',
      );
    default:
      return namespace.mayCreate
        ? finding(
            'pass',
            `Namespace ${name} does not exist and will be created.`,
          )
        : finding(
            'refusal',
            `Namespace ${name} does not exist.`,
            'Create it, or set `createNamespaces` for the cluster in `statefulApps.create.clusters`.',
          );
  }
}
