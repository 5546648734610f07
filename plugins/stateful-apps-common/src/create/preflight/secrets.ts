import { LABEL_GOSSIP_KEY } from '../../annotations';
import { PreflightFinding } from '../../model';
import { gossipSecret } from '../consul/secrets';
import {
  foreignFinding,
  isNotTerminating,
  isOurs,
  nameObject,
  statefulSetExists,
} from './existingObjects';
import { PreflightFacts } from './PreflightFacts';

const check = 'secrets';

/** @internal */
export function secretsFindings({
  request,
  objects,
}: PreflightFacts): PreflightFinding[] {
  const app = request.ref.name;
  const findings: PreflightFinding[] = [];
  for (const standing of objects) {
    if (standing.object.kind !== 'Secret') continue;
    const name = nameObject(standing.object);
    if (standing.state === 'unknown') {
      findings.push({
        check,
        level: 'unknown',
        sentence: `Whether ${name} exists could not be asked: ${standing.message}`,
        next: 'Writing stops there if it belongs to somebody else.',
      });
    } else if (standing.state === 'absent') {
      findings.push({
        check,
        level: 'pass',
        sentence: `${name} is made along with the app; its values are shown nowhere.`,
      });
    } else if (isOurs(standing.found, app)) {
      findings.push({
        check,
        level: 'pass',
        sentence: `${name} was made here and is kept.`,
      });
    } else {
      findings.push(foreignFinding(check, standing.object, standing.found));
    }
  }
  return findings;
}

/**
 * A server prefers the gossip key that its volume keeps to the one that it is
 * started with. On volumes of an earlier cluster, servers would go on with the
 * old key, and those with new volumes would never find them.
 *
 * @internal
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
  const secret = gossipSecret(ref.name);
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
        `Put Secret ${ref.namespace}/${secret} back from a copy`,
      ]
    : ['without one', 'Switch gossip encryption on'];
  return [
    {
      check,
      level: 'refusal',
      sentence: `Volumes that an earlier cluster has left keep its gossip key, and servers on them would go on with it: ${names}. Servers ${others} would never find them.`,
      next: `${keep}, or have these claims deleted, and the data on them: \`stateful-apps:delete\` with \`deleteClaims\`.`,
    },
  ];
}
