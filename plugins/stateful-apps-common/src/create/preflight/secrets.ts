import { LABEL_GOSSIP_KEY } from '../../annotations';
import { PreflightFinding } from '../../model';
import { gossipSecret } from '../consul/secrets';
import { isOurs } from './isOurs';
import { PreflightFacts } from './PreflightFacts';
import { statefulSetExists } from './standsAlready';
import { isNotTerminating } from './stays';

const check = 'secrets';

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
