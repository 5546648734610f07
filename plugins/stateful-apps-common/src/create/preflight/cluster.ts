import { PreflightFinding } from '../../model';
import { PreflightFacts } from './PreflightFacts';

const check = 'cluster';

/** @internal */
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
        sentence: `Apps may not be created in the cluster ${name}.`,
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
        sentence: `The cluster ${name} cannot be written to: ${cluster.unreachable}`,
        next: 'Ask again once it can.',
      },
    ];
  }
  return [
    {
      check,
      level: 'pass',
      sentence: `The cluster ${name} can be written to.`,
    },
  ];
}

/** @internal */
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
  // Which namespaces there are is a question only where the cluster is one to choose.
  if (!cluster.enabled) return [];
  if (!namespace.enabled) {
    const choices = namespace.choices.join(', ');
    return finding(
      'refusal',
      `Apps may not be created in the namespace ${name}.`,
      `${
        choices ? `Choose one of ${choices}, or add` : 'Add'
      } it to the cluster’s \`namespaces\` in \`statefulApps.create.clusters\`.`,
    );
  }
  switch (namespace.state) {
    case 'exists':
      return finding('pass', `The namespace ${name} exists.`);
    case 'terminating':
      return finding(
        'refusal',
        `The namespace ${name} is being deleted, and takes no new objects.`,
        'Wait until it is gone, or choose another one.',
      );
    case 'unknown':
      return finding(
        'unknown',
        `Whether the namespace ${name} exists could not be asked: ${
          namespace.message ?? 'no reason was given.'
        }`,
        'Writing stops at the first object if it does not.',
      );
    default:
      return namespace.mayCreate
        ? finding(
            'pass',
            `The namespace ${name} does not exist; it is made first.`,
          )
        : finding(
            'refusal',
            `The namespace ${name} does not exist.`,
            'Have it made, or set `createNamespaces` of the cluster in `statefulApps.create.clusters`.',
          );
  }
}
