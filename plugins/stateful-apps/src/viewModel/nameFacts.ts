import {
  AppView,
  dnsNameOf,
  IdentityView,
} from '@stateful-apps/backstage-plugin-common';
import { Fact } from '../model/Fact';
import { createFact } from './createFact';
import { Translate } from '../translations/Translate';

/** Under which name an identity can be reached, and whether it can. */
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
