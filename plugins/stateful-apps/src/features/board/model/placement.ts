import { AppView, IdentityView } from '@stateful-apps/backstage-plugin-common';
import { dnsNameOf } from '@stateful-apps/backstage-plugin-common/internal';
import { createFact, Fact } from '../../../model/Fact';
import { Translate } from '../../../translations/Translate';

/** A replica's DNS name, and whether it resolves. */
export function nameFacts(
  identity: IdentityView,
  view: Pick<AppView, 'ref' | 'set'>,
  t: Translate,
): Fact[] {
  const { name: pod, dns } = identity;
  const service = `Service/${view.set.service}`;
  const name = createFact(
    'name',
    dnsNameOf(view, identity),
    [
      { object: `Pod/${pod}`, field: 'spec.hostname, spec.subdomain' },
      { object: service, field: 'metadata.name' },
    ],
    { literal: true },
  );
  const source = { object: service, field: 'spec.clusterIP' };
  if (dns.resolvable === 'yes') {
    return [
      name,
      createFact('resolves', t('board.name.resolves'), source, {
        tone: 'good',
      }),
    ];
  }
  const why = dns.why ?? t('board.name.unknown');
  const tone = dns.resolvable === 'no' ? 'warn' : 'unknown';
  return [name, createFact('resolves', why, source, { tone })];
}

/** The node, zone and IP of a replica's pod. */
export function placeFacts(identity: IdentityView, t: Translate): Fact[] {
  const { place, pod } = identity;
  const object = `Pod/${identity.name}`;
  if (!place) {
    return [
      createFact(
        'node',
        t('board.place.none'),
        { object, field: 'spec.nodeName' },
        { tone: 'quiet' },
      ),
    ];
  }
  const node = `Node/${place.node}`;
  const facts = [
    createFact(
      'node',
      place.node,
      { object, field: 'spec.nodeName' },
      { literal: true },
    ),
  ];
  if (place.zone) {
    facts.push(
      createFact(
        'zone',
        t('board.place.zone', { zone: place.zone }),
        { object: node, field: 'metadata.labels[topology.kubernetes.io/zone]' },
        { tone: 'quiet' },
      ),
    );
  }
  if (place.nodeReady === 'False' || place.nodeReady === 'Unknown') {
    facts.push(
      createFact(
        'ready',
        t(
          place.nodeReady === 'False'
            ? 'board.place.nodeNotReady'
            : 'board.place.nodeUnknown',
        ),
        { object: node, field: 'status.conditions[type=Ready]' },
        { tone: 'bad' },
      ),
    );
  }
  if (pod?.ip) {
    facts.push(
      createFact(
        'ip',
        t('board.place.ip', { ip: pod.ip }),
        { object, field: 'status.podIP' },
        { tone: 'quiet' },
      ),
    );
  }
  return facts;
}
