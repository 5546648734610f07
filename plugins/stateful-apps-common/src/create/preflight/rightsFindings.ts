import { PreflightFinding } from '../../model';
import { NeededRight } from './NeededRight';
import { PreflightFacts } from './PreflightFacts';

const check = 'rights';

/** `create, patch services; get secrets`: verbs by resource. */
function describe(rights: NeededRight[]): string {
  const verbs = new Map<string, string[]>();
  for (const { verb, group, resource } of rights) {
    const name = group ? `${resource}.${group}` : resource;
    verbs.set(name, [...(verbs.get(name) ?? []), verb]);
  }
  return [...verbs]
    .map(([name, all]) => `${all.join(', ')} ${name}`)
    .join('; ');
}

/** @internal */
export function permissionFindings({
  rights,
}: PreflightFacts): PreflightFinding[] {
  const lacking = rights.filter(({ allowed }) => allowed === false);
  const unasked = rights.filter(({ allowed }) => allowed === undefined);
  const findings: PreflightFinding[] = [];
  if (lacking.length > 0) {
    findings.push({
      check,
      level: 'refusal',
      sentence: `The credential that creates apps lacks rights: ${describe(
        lacking.map(({ right }) => right),
      )}.`,
      next: 'Apply docs/rbac/create.yaml to the cluster, with a RoleBinding in this namespace.',
    });
  }
  if (unasked.length > 0) {
    findings.push({
      check,
      level: 'unknown',
      sentence: `Whether the credential that creates apps has all rights could not be asked: ${
        unasked[0].message ?? 'no reason was given.'
      }`,
      next: 'Writing stops at the first object for which they lack.',
    });
  }
  if (rights.length > 0 && findings.length === 0) {
    findings.push({
      check,
      level: 'pass',
      sentence:
        'The credential that creates apps has all rights that it takes.',
    });
  }
  return findings;
}
