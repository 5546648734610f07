import {
  parseConsulInput,
  parseNginxInput,
  PodFacts,
  PreflightCheckName,
  PreflightFinding,
} from '../../common';
import {
  existingObjects,
  nodeFacts,
  preflightFacts,
} from '../__testUtils__/preflightFacts';
import { assessPreflight } from './assessPreflight';
import { PreflightFacts } from './PreflightFacts';

const place = { cluster: 'one', namespace: 'course', name: 'web' };
const consul = (choices: object = {}) =>
  parseConsulInput({ ...place, tls: false, acls: false, ...choices });
const nginx = (choices: object = {}) =>
  parseNginxInput({ ...place, ...choices });

function find(
  facts: PreflightFacts,
  check: PreflightCheckName,
): PreflightFinding[] {
  return assessPreflight(facts).findings.filter(each => each.check === check);
}

describe('a preflight with existing objects', () => {
  it('keeps the size of the PVC template, and points to the expansion', () => {
    const sized = (size: string) =>
      consul({ persistence: { type: 'claim', size } });
    const facts = preflightFacts(sized('2Gi'), {
      objects: existingObjects(sized('1Gi')),
    });
    expect(assessPreflight(facts).allowed).toBe(true);
    expect(find(facts, 'names')[1]).toMatchObject({
      level: 'warning',
      sentence: expect.stringMatching(/keeps 1Gi instead of 2Gi/),
      next: expect.stringMatching(/expand-volumes/),
    });
  });

  it('accepts objects that the plugin created', () => {
    const facts = preflightFacts(consul(), {
      objects: existingObjects(consul()),
    });
    expect(assessPreflight(facts).allowed).toBe(true);
    expect(find(facts, 'names')).toMatchObject([
      {
        level: 'pass',
        sentence: expect.stringContaining('was created by this plugin'),
      },
    ]);
    expect(find(facts, 'secrets')[0].sentence).toMatch(/is kept/);
  });

  it.each(['Service', 'Secret', 'StatefulSet', 'ConfigMap'])(
    'refuses to take over a foreign %s, and names it',
    kind => {
      const facts = preflightFacts(kind === 'ConfigMap' ? nginx() : consul());
      const index = facts.objects.findIndex(
        ({ object }) => object.kind === kind,
      );
      const { object } = facts.objects[index];
      const labels = {
        'app.kubernetes.io/managed-by': 'Helm',
        'app.kubernetes.io/instance': 'shop',
      };
      facts.objects[index] = {
        object,
        state: 'present',
        found: { metadata: { labels } },
      };
      const check = kind === 'Secret' ? 'secrets' : 'names';
      const refused = find(facts, check).find(
        ({ level }) => level === 'refusal',
      );
      expect(refused!.sentence).toBe(
        `${kind} course/${object.name} exists and is managed by Helm for shop, so it is not modified.`,
      );
      expect(assessPreflight(facts).allowed).toBe(false);
    },
  );

  it('refuses an object that the plugin created for another app', () => {
    const facts = preflightFacts(consul(), {
      objects: existingObjects(consul()).map(each =>
        each.state === 'present'
          ? {
              ...each,
              found: {
                metadata: {
                  labels: {
                    'app.kubernetes.io/managed-by': 'stateful-apps',
                    'app.kubernetes.io/instance': 'other',
                  },
                },
              },
            }
          : each,
      ),
    });
    expect(find(facts, 'names')).toHaveLength(facts.objects.length - 1);
  });

  it('refuses a new app whose selector matches foreign pods', () => {
    const pod = (
      name: string,
      labels: Record<string, string>,
      phase: PodFacts['phase'] = 'Running',
    ) => ({ name, labels, phase });
    const ours = {
      app: 'web',
      'app.kubernetes.io/managed-by': 'stateful-apps',
      'app.kubernetes.io/instance': 'web',
    };
    const known = (...items: Array<ReturnType<typeof pod>>) =>
      preflightFacts(consul(), { pods: { known: true, items } });
    const harmless = [
      pod('web-0', ours),
      pod('shop-0', { app: 'shop' }),
      pod('job', { app: 'web' }, 'Succeeded'),
      {
        ...pod('ending', { app: 'web' }),
        deletionTimestamp: '2026-11-22T09:00:00Z',
      },
    ];
    expect(assessPreflight(known(...harmless)).allowed).toBe(true);
    const strangers = ['d', 'c', 'b', 'a'].map(each =>
      pod(`server-${each}`, { app: 'web' }),
    );
    const facts = known(...harmless, ...strangers);
    expect(find(facts, 'names')).toContainEqual({
      check: 'names',
      level: 'refusal',
      sentence: expect.stringMatching(
        /app=web, .* join them .*: server-a, server-b, server-c and 1 more\.$/,
      ),
      next: 'Choose another name for the app.',
    });
    facts.objects = existingObjects(consul());
    expect(find(facts, 'names')).toMatchObject([{ level: 'pass' }]);
    const hidden = { known: false as const, message: 'They cannot be read.' };
    expect(
      find(preflightFacts(consul(), { pods: hidden }), 'names')[1],
    ).toMatchObject({ level: 'unknown' });
  });

  it('does not assume that an unchecked name is free', () => {
    const facts = preflightFacts(consul());
    facts.objects = facts.objects.map(({ object }) => ({
      object,
      state: 'unknown',
      message: 'forbidden',
    }));
    expect(find(facts, 'names')[0].level).toBe('unknown');
    expect(find(facts, 'secrets')[0].level).toBe('unknown');
    facts.objects = [];
    expect(find(facts, 'names')[0].level).toBe('unknown');
    facts.namespace.state = 'missing';
    expect(find(facts, 'names')[0].level).toBe('pass');
  });

  it.each<[string, object, object, RegExp]>([
    [
      'claims',
      { persistence: { type: 'none' } },
      {},
      /does not allow changing its volumeClaimTemplates/,
    ],
    [
      'the StorageClass of claims',
      { persistence: { type: 'claim', storageClass: 'fast' } },
      {},
      /does not allow changing its volumeClaimTemplates/,
    ],
    [
      'the podManagementPolicy',
      { podManagementPolicy: 'OrderedReady' },
      {},
      /podManagementPolicy \(Parallel to OrderedReady\)/,
    ],
    [
      'gossip',
      { gossipEncryption: false },
      {},
      /Gossip encryption would be disabled/,
    ],
    ['TLS', { tls: true }, {}, /TLS would be enabled on the running/],
    ['ACLs', { acls: true }, {}, /ACL enforcement would be enabled/],
    ['all but one server', { servers: 1 }, {}, /too few to keep quorum/],
    [
      'four servers at once',
      { servers: 5 },
      { servers: 9 },
      /4 of 9 servers would leave at once/,
    ],
    [
      'servers that do not leave first',
      { servers: 3, leave: { enabled: false } },
      { servers: 5, leave: { enabled: false } },
      /still count as voters, and quorum would be lost/,
    ],
    [
      'its entity',
      { entityRef: 'component:default/b' },
      { entityRef: 'component:default/a' },
      /is linked to the entity component:default\/a/,
    ],
    [
      'the owner of its component',
      {
        entityRef: 'component:default/a',
        entity: { owner: 'user:default/mallory' },
      },
      {
        entityRef: 'component:default/a',
        entity: { owner: 'group:default/team' },
      },
      /owned by group:default\/team, .* make user:default\/mallory its owner/,
    ],
    [
      'that it has no entity',
      {
        entityRef: 'component:default/b',
        entity: { owner: 'user:default/mallory' },
      },
      {},
      /is not linked to an entity, .* the owners of component:default\/b/,
    ],
    [
      'that it names no owner of its component',
      {
        entityRef: 'component:default/a',
        entity: { owner: 'user:default/mallory' },
      },
      { entityRef: 'component:default/a' },
      /names no owner .* cannot make user:default\/mallory the owner/,
    ],
  ])(
    'refuses to change %s of a running cluster',
    (_, wanted, before, words) => {
      const facts = preflightFacts(consul(wanted), {
        objects: existingObjects(consul(before)),
        nodes: {
          known: true,
          items: ['a', 'b', 'c', 'd', 'e'].map(n => nodeFacts(n)),
        },
      });
      const refused = find(facts, 'names').filter(
        ({ level }) => level === 'refusal',
      );
      expect(refused).toHaveLength(1);
      expect(refused[0].sentence).toMatch(words);
    },
  );

  it('explains the fix in the form if a repository may be missing', () => {
    const described = {
      entityRef: 'component:default/a',
      entity: { owner: 'group:default/team' },
    };
    const { entityRef } = described;
    const nextOf = (wanted: object, before: object) =>
      find(
        preflightFacts(consul(wanted), {
          objects: existingObjects(consul(before)),
        }),
        'names',
      ).map(({ next }) => next);
    expect(nextOf(described, { entityRef })).toEqual([
      expect.stringMatching(
        /^In the form, enter the component’s repository again/,
      ),
    ]);
    expect(nextOf({ entityRef }, described)).toEqual([undefined]);
  });

  it.each([
    ['more servers', { servers: 5 }, {}],
    ['fewer servers, one step', { servers: 3 }, { servers: 5 }],
    [
      'an equal size in other words',
      { persistence: { type: 'claim', size: '1024Mi' } },
      {},
    ],
    ['another image', { image: 'hashicorp/consul:1.21' }, {}],
  ])('allows %s', (_, wanted, before) => {
    const facts = preflightFacts(consul(wanted), {
      objects: existingObjects(consul(before)),
      nodes: {
        known: true,
        items: ['a', 'b', 'c', 'd', 'e'].map(n => nodeFacts(n)),
      },
    });
    expect(find(facts, 'names').map(({ level }) => level)).toEqual(['pass']);
  });

  it('does not turn a web app into a Consul cluster', () => {
    const objects = existingObjects(consul(), set => {
      set.metadata.labels['app.kubernetes.io/name'] = 'nginx';
    });
    expect(find(preflightFacts(consul(), { objects }), 'names')).toMatchObject([
      {
        level: 'refusal',
        sentence: expect.stringContaining('another kind of app: nginx'),
      },
    ]);
  });

  it('does not change a StatefulSet that it cannot parse', () => {
    const objects = existingObjects(consul(), set => delete set.spec);
    expect(find(preflightFacts(consul(), { objects }), 'names')[0].level).toBe(
      'refusal',
    );
  });
});
