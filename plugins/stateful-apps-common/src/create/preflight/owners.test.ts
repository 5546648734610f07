import { PreflightFinding } from '../../model';
import {
  existingObjects,
  preflightFacts,
} from '../__testUtils__/preflightFacts';
import { buildApp } from '../buildApp';
import { parseConsulInput } from '../input/parse';
import { assessPreflight } from './assessPreflight';
import { CatalogFacts, PreflightFacts } from './PreflightFacts';

const TEAM = 'group:default/team';
const MALLORY = 'user:default/mallory';
const entityRef = 'component:default/web';

function request(owner?: string, ref: string | undefined = entityRef) {
  return parseConsulInput({
    cluster: 'one',
    namespace: 'course',
    name: 'web',
    entityRef: ref,
    ...(owner && { entity: { owner } }),
  });
}

function refusals(facts: PreflightFacts): PreflightFinding[] {
  return assessPreflight(facts).findings.filter(
    ({ level }) => level === 'refusal',
  );
}

describe('a preflight of a component', () => {
  const entity = (
    catalog: CatalogFacts | undefined,
    asked = request(TEAM),
  ): PreflightFinding[] =>
    assessPreflight(preflightFacts(asked, { catalog })).findings.filter(
      ({ check }) => check === 'entity',
    );
  const from = (origin: string, ...owners: string[]): CatalogFacts => ({
    state: 'present',
    origin,
    owners,
  });

  it.each<[string, CatalogFacts, string, RegExp]>([
    ['is new', { state: 'absent' }, 'pass', /does not have .* yet/],
    [
      'is that of this app',
      from('stateful-apps:one/course/web', TEAM),
      'pass',
      /is the component of this app/,
    ],
    [
      'has another app of the same owner',
      from('stateful-apps:two/course/web', TEAM),
      'pass',
      /two\/course\/web and gets this app as another one/,
    ],
    [
      'has an app of somebody else',
      from('stateful-apps:one/lab/web', MALLORY),
      'refusal',
      /is the component of one\/lab\/web, and belongs to somebody else/,
    ],
    [
      'is described in a repository',
      from('url:https://git.example/web/catalog-info.yaml', TEAM),
      'refusal',
      /from another source; it is not replaced/,
    ],
    [
      'cannot be asked for',
      { state: 'unknown', message: 'The catalog is away.' },
      'unknown',
      /The catalog is away/,
    ],
  ])('that %s', (_, catalog, level, words) => {
    expect(entity(catalog)).toMatchObject([
      { level, sentence: expect.stringMatching(words) },
    ]);
  });

  it('that a repository describes gives its owners the app, and says so first', () => {
    const known = from('url:https://git.example/web/catalog-info.yaml', TEAM);
    expect(entity(known, request())).toMatchObject([
      {
        level: 'warning',
        sentence: expect.stringMatching(
          /belongs to group:default\/team; so will/,
        ),
      },
    ]);
    const again = preflightFacts(request(), {
      catalog: known,
      objects: existingObjects(request()),
    });
    expect(assessPreflight(again).findings).toContainEqual(
      expect.objectContaining({ check: 'entity', level: 'pass' }),
    );
    expect(entity({ state: 'absent' }, request())).toMatchObject([
      { level: 'warning', next: 'Register its catalog-info.yaml.' },
    ]);
  });

  it('is not looked for where the app has none', () => {
    expect(entity(undefined)).toEqual([]);
  });

  it('warns whoever names an owner whose apps they may not see', () => {
    const findings = (asked: PreflightFacts['request'], readable?: boolean) =>
      assessPreflight(preflightFacts(asked, { readable })).findings.filter(
        ({ check }) => check === 'entity',
      );
    expect(findings(request(TEAM), true)).toEqual([]);
    expect(findings(request())).toEqual([]);
    expect(findings(request(TEAM), false)).toMatchObject([
      {
        level: 'warning',
        sentence: expect.stringMatching(/group:default\/team, you may not see/),
        next: expect.stringMatching(/^Choose yourself or a group of yours/),
      },
    ]);
  });
});

describe('what an earlier app has left', () => {
  /** All but the StatefulSet, with its claims. */
  function left(before: PreflightFacts['request']): Partial<PreflightFacts> {
    const set = buildApp(before).objects.at(-1)!;
    const [template] =
      'spec' in set && set.spec && 'volumeClaimTemplates' in set.spec
        ? set.spec.volumeClaimTemplates!
        : [];
    const { labels = {}, annotations } = template.metadata!;
    return {
      objects: existingObjects(before).map(each =>
        each.object.kind === 'StatefulSet'
          ? { object: each.object, state: 'absent' }
          : each,
      ),
      claims: {
        known: true,
        items: [{ name: 'data-web-0', labels, annotations }],
      },
    };
  }

  it('is used by an app of the same owner', () => {
    const facts = preflightFacts(request(TEAM), left(request(TEAM)));
    expect(refusals(facts)).toEqual([]);
  });

  it('is given to nobody else', () => {
    for (const asked of [
      request(MALLORY),
      request(MALLORY, 'component:default/other'),
      parseConsulInput({ cluster: 'one', namespace: 'course', name: 'web' }),
    ]) {
      const facts = preflightFacts(asked, left(request(TEAM)));
      const [{ sentence, next }] = refusals(facts);
      expect(sentence).toMatch(
        /belonged to component:default\/web of group:default\/team.*PersistentVolumeClaim course\/data-web-0, .*Secret course\/web-gossip/,
      );
      expect(next).toMatch(/have its owner delete what is left/);
    }
  });

  it('keeps its gossip key on the volumes, which no new key and no cluster without one fits', () => {
    const open = parseConsulInput({
      cluster: 'one',
      namespace: 'course',
      name: 'web',
      entityRef,
      entity: { owner: TEAM },
      gossipEncryption: false,
    });
    const refusalsOf = (
      asked: PreflightFacts['request'],
      before: PreflightFacts['request'],
    ) => refusals(preflightFacts(asked, { claims: left(before).claims }));
    expect(refusalsOf(request(TEAM), request(TEAM))).toMatchObject([
      {
        check: 'secrets',
        sentence: expect.stringMatching(/data-web-0\. Servers with a new key/),
        next: expect.stringMatching(/^Put Secret course\/web-gossip back/),
      },
    ]);
    expect(refusalsOf(open, request(TEAM))).toMatchObject([
      { next: expect.stringMatching(/^Switch gossip encryption on, or/) },
    ]);
    expect(refusalsOf(request(TEAM), open)).toEqual([]);
  });

  it('is in nobody’s way while it is being deleted', () => {
    const { claims } = left(request(TEAM));
    const standing = claims?.known ? claims.items : [];
    const ending = standing.map(claim => ({
      ...claim,
      deletionTimestamp: '2026-11-22T09:00:00Z',
    }));
    for (const asked of [request(TEAM), request(MALLORY)]) {
      const refusalsAmong = (items: typeof standing) =>
        refusals(preflightFacts(asked, { claims: { known: true, items } }));
      expect(refusalsAmong(standing)).not.toEqual([]);
      expect(refusalsAmong(ending)).toEqual([]);
    }
  });

  it('goes with the component where a repository describes it by now', () => {
    const present = (owner: string): CatalogFacts => ({
      state: 'present',
      origin: 'url:https://git.example/web',
      owners: [owner],
    });
    const before = left(request(TEAM));
    const mine = { ...before, catalog: present(TEAM) };
    expect(refusals(preflightFacts(request(), mine))).toEqual([]);
    const others = { ...before, catalog: present(MALLORY) };
    expect(refusals(preflightFacts(request(), others))).toHaveLength(1);
  });

  it('is anybody’s where it names no owner', () => {
    const before = parseConsulInput({
      cluster: 'one',
      namespace: 'course',
      name: 'web',
    });
    expect(refusals(preflightFacts(request(TEAM), left(before)))).toEqual([]);
  });
});
