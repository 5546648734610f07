import { PreflightFinding } from '../../model';
import { statefulSetExists } from './existingObjects';
import { requestFindings } from './nodes';
import { PreflightFacts } from './PreflightFacts';

const level = 'warning';

function aclFindings({
  request: { ref, options },
  missingAclToken,
}: PreflightFacts): PreflightFinding[] {
  if (options.kind !== 'consul' || !options.acls) return [];
  const findings: PreflightFinding[] = [];
  if (missingAclToken)
    findings.push({
      check: 'secrets',
      level,
      sentence:
        'Backstage will have no ACL token for this app. Its status stays Unknown, and it gets no backups and no quorum repair.',
      next:
        missingAclToken === 'useAppSecrets'
          ? `Ask your Backstage administrator to enable \`useAppSecrets\` for ${ref.cluster} in \`statefulApps.create.clusters\`.`
          : `Ask your Backstage administrator to add a token to the entry for ${ref.namespace}/${ref.name} in \`statefulApps.clusters[].consul\`.`,
    });
  if (!options.tls)
    findings.push({
      check: 'secrets',
      level,
      sentence:
        'With ACLs but no TLS, tokens are sent unencrypted, to servers that are not verified.',
      next: 'Enable TLS too.',
    });
  return findings;
}

function samePageFindings({
  request: { options },
}: PreflightFacts): PreflightFinding[] {
  if (
    options.kind !== 'nginx' ||
    options.html.source !== 'inline' ||
    options.volume.type !== 'claim'
  )
    return [];
  const pages = Object.values(options.html.pages);
  if (new Set(pages).size === pages.length) return [];
  return [
    {
      check: 'storage',
      level,
      sentence:
        'Several replicas have the same page, which the Stateful tab reports as a possible mix-up of volumes.',
      next: 'Give each replica its own page, or annotate the StatefulSet with `stateful-apps.io/same-page=intended` afterwards.',
    },
  ];
}

/**
 * What the tab would report soon after the creation. An existing app has its
 * status, and a plan that changes it has its own risks.
 */
export function newAppFindings(facts: PreflightFacts): PreflightFinding[] {
  return statefulSetExists(facts)
    ? []
    : [
        ...requestFindings(facts),
        ...samePageFindings(facts),
        ...aclFindings(facts),
      ];
}
