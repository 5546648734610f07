import {
  gossipSecret,
  isOurs,
  LABEL_GOSSIP_KEY,
  nameObject,
  PreflightFinding,
} from '../../common';
import {
  foreignFinding,
  isNotTerminating,
  statefulSetExists,
} from './existingObjects';
import { PreflightFacts } from './PreflightFacts';

const check = 'secrets';

export function secretsFindings({
  request,
  objects,
}: PreflightFacts): PreflightFinding[] {
  const app = request.ref.name;
  const findings: PreflightFinding[] = [];
  for (const existing of objects) {
    if (existing.object.kind !== 'Secret') continue;
    const name = nameObject(existing.object);
    if (existing.state === 'unknown') {
      findings.push({
        check,
        level: 'unknown',
        sentence: `Cannot check whether ${name} exists: ${existing.message}`,
        next: 'If it belongs to something else, creation stops at this object.',
      });
    } else if (existing.state === 'absent') {
      findings.push({
        check,
        level: 'pass',
        sentence: `${name} will be created with the app. Its values are never shown.`,
      });
    } else if (isOurs(existing.found, app)) {
      findings.push({
        check,
        level: 'pass',
        sentence: `${name} was created by this plugin and is kept.`,
      });
    } else {
      findings.push(foreignFinding(check, existing.object, existing.found));
    }
  }
  return findings;
}

/**
 * A server prefers the gossip key on its volume to the configured one. Servers
 * on an earlier cluster's volumes would keep the old key, and servers on new
 * volumes could never join them.
 */
export function gossipKeyFindings(facts: PreflightFacts): PreflightFinding[] {
  const { request, objects, claims } = facts;
  const { ref, options } = request;
  if (options.kind !== 'consul' || options.persistence.type !== 'claim') {
    return [];
  }
  if (!claims?.known || statefulSetExists(facts)) return [];
  const keeping = claims.items
    .filter(isNotTerminating)
    .filter(
      ({ labels }) =>
        LABEL_GOSSIP_KEY in labels &&
        isOurs({ metadata: { labels } }, ref.name),
    );
  if (keeping.length === 0) return [];
  const secret = gossipSecret(ref.name, options);
  const isGone = objects.some(
    ({ object, state }) =>
      state === 'absent' && object.kind === 'Secret' && object.name === secret,
  );
  if (options.gossipEncryption && !isGone) return [];
  const names = keeping
    .map(({ name }) => name)
    .sort()
    .join(', ');
  const [others, keep] = options.gossipEncryption
    ? [
        'with a new key',
        `Restore Secret ${ref.namespace}/${secret} from a copy, name its successor in \`gossipSecret\``,
      ]
    : ['without a key', 'Enable gossip encryption'];
  return [
    {
      check,
      level: 'refusal',
      sentence: `PVCs of an earlier cluster still hold its gossip key, and servers on them would keep using it: ${names}. Servers ${others} could never join them.`,
      next: `${keep}, or delete these PVCs and their data: \`stateful-apps:delete\` with \`deleteClaims\`.`,
    },
  ];
}
