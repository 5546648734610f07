import {
  connectCommand,
  grantFix,
  isOurs,
  PreflightFinding,
} from '../../common';
import { isNotTerminating, statefulSetExists } from './existingObjects';
import { requestFindings } from './nodes';
import { PreflightFacts } from './PreflightFacts';

const level = 'warning';

const OPEN =
  'Or set `tls: false` and `acls: false`, which lets any pod read and write all keys.';

/** What the backend lacks to query the servers, and how an administrator provides it. */
function findObstacle({
  request: { ref, options },
  missingAclToken,
  portForward,
}: PreflightFacts): { problem: string; fix: string } | undefined {
  if (options.kind === 'consul' && options.acls && missingAclToken)
    return {
      problem: 'Backstage would have no ACL token for this app',
      fix:
        missingAclToken === 'useAppSecrets'
          ? `Run "${connectCommand({ cluster: ref.cluster }, '--app-secrets')}", or enable \`useAppSecrets\` for ${ref.cluster} in \`statefulApps.create.clusters\``
          : `Add a token to the entry for ${ref.namespace}/${ref.name} in \`statefulApps.clusters[].consul\``,
    };
  return portForward?.state === 'denied'
    ? {
        problem: `TLS and ACLs require port-forwarding, which Backstage may not use in namespace ${ref.namespace}`,
        fix: grantFix('probe-connect', ref),
      }
    : undefined;
}

/** Refuses a Consul cluster that the backend could not query. */
function accessFindings(facts: PreflightFacts): PreflightFinding[] {
  const { portForward, namespace, missingAclToken } = facts;
  const obstacle = findObstacle(facts);
  if (!obstacle)
    return portForward?.state === 'unknown'
      ? [
          {
            check: 'rights',
            level: 'unknown',
            sentence: `Cannot check whether Backstage may use port-forwarding, which TLS and ACLs require: ${portForward.message}`,
            next: 'If the status stays Unknown, run the setup check.',
          },
        ]
      : [];
  // Kept data must be able to return with its settings, and a controller may bind the Role in a new namespace.
  const isRefused =
    !hasKeptClaims(facts) &&
    (missingAclToken !== undefined || namespace.state !== 'missing');
  const fix = `Ask your Backstage administrator: ${obstacle.fix}.`;
  return [
    {
      check: missingAclToken ? 'secrets' : 'rights',
      level: isRefused ? 'refusal' : level,
      sentence: `${obstacle.problem}. Its status would stay Unknown, with no backups and no quorum repair.`,
      next: isRefused ? `${fix} ${OPEN}` : fix,
    },
  ];
}

function hasKeptClaims({ claims, request }: PreflightFacts): boolean {
  return (
    claims?.known === true &&
    claims.items
      .filter(isNotTerminating)
      .some(metadata => isOurs({ metadata }, request.ref.name))
  );
}

function plainTokenFindings({
  request: { options },
}: PreflightFacts): PreflightFinding[] {
  if (options.kind !== 'consul' || !options.acls || options.tls) return [];
  return [
    {
      check: 'secrets',
      level,
      sentence:
        'With ACLs but no TLS, tokens are sent unencrypted, to servers that are not verified.',
      next: 'Enable TLS too.',
    },
  ];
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
        ...accessFindings(facts),
        ...plainTokenFindings(facts),
      ];
}
