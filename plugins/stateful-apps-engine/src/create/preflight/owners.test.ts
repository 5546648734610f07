import { buildApp, parseConsulInput, PreflightFinding } from '../../common';
import {
  existingObjects,
  preflightFacts,
} from '../__testUtils__/preflightFacts';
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
      'has a malformed origin',
      from('stateful-apps:web', TEAM),
      'refusal',
      /from another source/,
    ],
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
      /course\/web on two, and this app is added to it/,
    ],
    [
      'has an app of another owner',
      from('stateful-apps:one/lab/web', MALLORY),
      'refusal',
      /is the component of lab\/web on one and is not owned by/,
    ],
    [
      'is described in a repository',
      from('url:https://git.example/web/catalog-info.yaml', TEAM),
      'refusal',
      /from another source, and it is not replaced/,
    ],
    [
      'cannot be checked',
      { state: 'unknown', message: 'The catalog is unavailable.' },
      'unknown',
      /The catalog is unavailable/,
    ],
  ])('that %s', (_, catalog, level, words) => {
    expect(entity(catalog)).toMatchObject([
      { level, sentence: expect.stringMatching(words) },
    ]);
  });

  it('from a repository warns that its owners get the app', () => {
    const known = from('url:https://git.example/web/catalog-info.yaml', TEAM);
    expect(entity(known, request())).toMatchObject([
      {
        level: 'warning',
        sentence: expect.stringMatching(
          /owned by group:default\/team\. The app gets the same owner/,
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

  it('is skipped if the app has no entity', () => {
    expect(entity(undefined)).toEqual([]);
  });

  it('warns if the caller cannot view the apps of the named owner', () => {
    const findings = (asked: PreflightFacts['request'], readable?: boolean) =>
      assessPreflight(preflightFacts(asked, { readable })).findings.filter(
        ({ check }) => check === 'entity',
      );
    expect(findings(request(TEAM), true)).toEqual([]);
    expect(findings(request())).toEqual([]);
    expect(findings(request(TEAM), false)).toMatchObject([
      {
        level: 'warning',
        sentence: expect.stringMatching(
          /group:default\/team owns the app, you lack permission to view/,
        ),
        next: expect.stringMatching(/choose yourself or one of your groups/),
      },
    ]);
  });
});

describe('leftovers of an earlier app', () => {
  /** All objects and PVCs, without the StatefulSet. */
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

  it('are reused by an app of the same owner', () => {
    const facts = preflightFacts(request(TEAM), left(request(TEAM)));
    expect(refusals(facts)).toEqual([]);
  });

  it('are not given to another owner', () => {
    for (const asked of [
      request(MALLORY),
      request(MALLORY, 'component:default/other'),
      parseConsulInput({ cluster: 'one', namespace: 'course', name: 'web' }),
    ]) {
      const facts = preflightFacts(asked, left(request(TEAM)));
      const [{ sentence, next }] = refusals(facts);
      expect(sentence).toMatch(
        /belonged to component:default\/web \(owner group:default\/team\).*PersistentVolumeClaim course\/data-web-0, .*Secret course\/web-gossip/,
      );
      expect(next).toMatch(/ask the owner to delete these objects/);
    }
  });

  it('hold a gossip key that blocks a new key or disabled encryption', () => {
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
        next: expect.stringMatching(/^Restore Secret course\/web-gossip/),
      },
    ]);
    expect(refusalsOf(open, request(TEAM))).toMatchObject([
      { next: expect.stringMatching(/^Enable gossip encryption, or/) },
    ]);
    expect(refusalsOf(request(TEAM), open)).toEqual([]);
  });

  it('are ignored while they are being deleted', () => {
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

  it('follow the component after it moves to a repository', () => {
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

  it('can be reused by anyone if they name no owner', () => {
    const before = parseConsulInput({
      cluster: 'one',
      namespace: 'course',
      name: 'web',
    });
    expect(refusals(preflightFacts(request(TEAM), left(before)))).toEqual([]);
  });
});
