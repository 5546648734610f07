import { IdentityView } from '@stateful-apps/backstage-plugin-common';
import { createFact, Fact } from '../../../model/Fact';
import { formatBytes } from '../../../model/format';
import { Translate } from '../../../translations/Translate';

/** The assessment counts a server that requires a login as healthy. */
const UNAUTHORIZED = 401;

/** The page that a replica's web server serves. */
export function pageFacts(
  identity: IdentityView,
  siblings: ReadonlyMap<number, string>,
  t: Translate,
): Fact[] {
  const { page } = identity;
  const object = `Pod/${identity.name}`;
  const field = `GET ${page?.path ?? '/'}`;
  const source = { object, field, at: page?.probedAt };
  if (!page) {
    return [
      createFact('none', t('board.page.none'), source, { tone: 'unknown' }),
    ];
  }
  const facts: Fact[] = [];
  if (page.title) {
    facts.push(
      createFact('title', t('board.page.titled', { title: page.title }), {
        ...source,
        field: `${field}, <title>`,
      }),
    );
  }
  if (page.status !== undefined) {
    const isHealthy = page.status < 400 || page.status === UNAUTHORIZED;
    facts.push(
      createFact(
        'status',
        t('board.page.status', { status: String(page.status) }),
        source,
        { tone: isHealthy ? 'quiet' : 'warn' },
      ),
    );
  }
  if (page.sha256 && page.bytes !== undefined) {
    facts.push(
      createFact(
        'hash',
        t('board.page.hash', {
          hash: page.sha256.slice(0, 8),
          bytes: formatBytes(page.bytes),
        }),
        source,
        { tone: 'quiet', detail: page.sha256 },
      ),
    );
  }
  if (page.sibling === 'same') {
    const names = (page.sameAs ?? []).map(
      ordinal => siblings.get(ordinal) ?? String(ordinal),
    );
    facts.push(
      createFact(
        'sibling',
        t('board.page.same', { names: names.join(', ') }),
        source,
      ),
    );
  }
  if (page.error) {
    facts.push(createFact('error', page.error, source, { tone: 'unknown' }));
  }
  return facts;
}
