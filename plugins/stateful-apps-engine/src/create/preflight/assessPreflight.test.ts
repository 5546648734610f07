import {
  parseConsulInput,
  parseNginxInput,
  PreflightCheckName,
  PreflightFinding,
} from '../../common';
import {
  classFacts,
  existingObjects,
  nodeFacts,
  preflightFacts,
} from '../__testUtils__/preflightFacts';
import { assessPreflight } from './assessPreflight';
import { PreflightFacts } from './PreflightFacts';

const place = { cluster: 'one', namespace: 'course', name: 'web' };
const consul = (choices: object = {}) =>
  parseConsulInput({ ...place, ...choices });
const nginx = (choices: object = {}) =>
  parseNginxInput({ ...place, ...choices });

function find(
  facts: PreflightFacts,
  check: PreflightCheckName,
): PreflightFinding[] {
  return assessPreflight(facts).findings.filter(each => each.check === check);
}

describe('a preflight', () => {
  it('allows a valid request, and lists the passed checks', () => {
    const { allowed, findings } = assessPreflight(
      preflightFacts(consul(), { hasOwnDefaultImage: true }),
    );
    expect(allowed).toBe(true);
    expect(findings.map(({ check, level }) => `${check} ${level}`)).toEqual([
      'cluster pass',
      'namespace pass',
      'rights pass',
      'names pass',
      'image pass',
      'nodes pass',
      'storage pass',
      ...Array(4).fill('secrets pass'),
    ]);
  });

  it('reports all problems at once', () => {
    const request = consul({
      persistence: { type: 'claim', storageClass: 'x' },
    });
    const facts = preflightFacts(request, {
      nodes: { known: true, items: [nodeFacts('n1')] },
    });
    facts.rights[0].allowed = false;
    facts.namespace.enabled = false;
    const { allowed, findings } = assessPreflight(facts);
    expect(allowed).toBe(false);
    const refused = findings.filter(({ level }) => level === 'refusal');
    expect(refused.map(({ check }) => check)).toEqual([
      'namespace',
      'rights',
      'nodes',
      'storage',
    ]);
    for (const { next } of refused) expect(next).toBeTruthy();
  });

  it.each<[string, Partial<PreflightFacts>, string, RegExp]>([
    [
      'a cluster that is not enabled',
      { cluster: { enabled: false, choices: ['two'] } },
      'cluster refusal',
      /Choose one of two, or add it to `statefulApps\.create\.clusters`/,
    ],
    [
      'a cluster that cannot be reached',
      { cluster: { enabled: true, choices: [], unreachable: 'timed out' } },
      'cluster refusal',
      /Cannot write to cluster one: timed out/,
    ],
    [
      'a namespace that is not enabled',
      {
        namespace: {
          enabled: false,
          choices: ['lab'],
          state: 'exists',
          mayCreate: true,
        },
      },
      'namespace refusal',
      /Choose one of lab/,
    ],
    [
      'a namespace that does not exist',
      {
        namespace: {
          enabled: true,
          choices: [],
          state: 'missing',
          mayCreate: false,
        },
      },
      'namespace refusal',
      /does not exist\. Create it/,
    ],
    [
      'a namespace that will be created',
      {
        namespace: {
          enabled: true,
          choices: [],
          state: 'missing',
          mayCreate: true,
        },
      },
      'namespace pass',
      /will be created/,
    ],
    [
      'a terminating namespace',
      {
        namespace: {
          enabled: true,
          choices: [],
          state: 'terminating',
          mayCreate: true,
        },
      },
      'namespace refusal',
      /is terminating/,
    ],
    [
      'a namespace that cannot be checked',
      {
        namespace: {
          enabled: true,
          choices: [],
          state: 'unknown',
          message: 'forbidden',
          mayCreate: true,
        },
      },
      'namespace unknown',
      /Cannot check whether namespace course exists: forbidden/,
    ],
    [
      'nodes that cannot be listed',
      { nodes: { known: false, message: 'Nodes may not be listed.' } },
      'nodes unknown',
      /Nodes may not be listed/,
    ],
    [
      'nodes of which one is cordoned',
      {
        nodes: {
          known: true,
          items: [
            nodeFacts('n1'),
            nodeFacts('n2'),
            nodeFacts('n3', { unschedulable: true }),
          ],
        },
      },
      'nodes refusal',
      /3 servers and 2 schedulable nodes, .* 1 would stay Pending/,
    ],
    [
      'nodes of which one is lost',
      {
        nodes: {
          known: true,
          items: [
            nodeFacts('n1'),
            nodeFacts('n2'),
            nodeFacts('n3', { ready: 'Unknown' }),
          ],
        },
      },
      'nodes refusal',
      /2 schedulable nodes/,
    ],
    [
      'nodes of which one is a control plane',
      {
        nodes: {
          known: true,
          items: [
            nodeFacts('n1'),
            nodeFacts('n2'),
            nodeFacts('n3', { taints: [{ key: 'c', effect: 'NoSchedule' }] }),
          ],
        },
      },
      'nodes refusal',
      /2 schedulable nodes/,
    ],
    [
      'no default class',
      { storageClasses: { known: true, items: [classFacts('slow')] } },
      'storage refusal',
      /no default StorageClass, .* Choose one of slow/,
    ],
    [
      'no StorageClass',
      { storageClasses: { known: true, items: [] } },
      'storage refusal',
      /Install a storage provisioner, or create the app without PVCs; its data is then lost/,
    ],
    [
      'classes that cannot be listed',
      { storageClasses: { known: false, message: 'Not allowed.' } },
      'storage unknown',
      /Not allowed/,
    ],
    [
      'a default class that binds at once and keeps',
      {
        storageClasses: {
          known: true,
          items: [
            classFacts('old', { isDefault: true, creationTimestamp: '2024' }),
            classFacts('new', {
              isDefault: true,
              creationTimestamp: '2025',
              bindingMode: 'Immediate',
              reclaimPolicy: 'Retain',
            }),
          ],
        },
      },
      'storage pass',
      /StorageClass new \(default\) .* immediately .* \(Immediate\), .* kept when its PVC is deleted/,
    ],
  ])('checks %s', (_, changes, verdict, words) => {
    const [check, level] = verdict.split(' ');
    const [finding] = find(
      preflightFacts(consul(), changes),
      check as PreflightCheckName,
    );
    expect(finding.level).toBe(level);
    expect(`${finding.sentence} ${finding.next ?? ''}`).toMatch(words);
  });

  it('lists missing RBAC permissions by resource', () => {
    const facts = preflightFacts(consul());
    for (const each of facts.rights) {
      const { resource, verb } = each.right;
      each.allowed = !(
        resource === 'roles' ||
        (resource === 'secrets' && verb === 'create')
      );
    }
    expect(find(facts, 'rights')).toMatchObject([
      {
        level: 'refusal',
        sentence: expect.stringContaining(
          'create secrets; get, create, patch roles.rbac.authorization.k8s.io.',
        ),
        next: expect.stringContaining('docs/rbac/create.yaml'),
      },
    ]);
  });

  it('does not assume permissions that could not be checked', () => {
    const facts = preflightFacts(consul());
    facts.rights[3] = { right: facts.rights[3].right, message: 'timed out' };
    expect(find(facts, 'rights')).toMatchObject([
      { level: 'unknown', sentence: expect.stringContaining('timed out') },
    ]);
  });

  it('warns about an unpinned image', () => {
    const levels = (image: string) =>
      find(preflightFacts(consul({ image })), 'image')[0].level;
    expect(levels('hashicorp/consul')).toBe('warning');
    expect(levels('host:5000/consul')).toBe('warning');
    expect(levels('hashicorp/consul:latest')).toBe('warning');
    expect(levels('hashicorp/consul:1.22')).toBe('pass');
    expect(levels(`consul@sha256:${'0'.repeat(64)}`)).toBe('pass');
  });

  it('warns that the built-in Consul image gets no fixes, until the app exists', () => {
    expect(find(preflightFacts(consul()), 'image')).toMatchObject([
      {
        level: 'warning',
        sentence: expect.stringMatching(
          /hashicorp\/consul:1.22.5 no longer gets fixes/,
        ),
      },
    ]);
    const objects = existingObjects(consul());
    for (const facts of [
      preflightFacts(consul(), { objects }),
      preflightFacts(nginx()),
    ])
      expect(find(facts, 'image')).toMatchObject([{ level: 'pass' }]);
  });

  it.each([
    ['of another kind', nginx(), () => {}],
    [
      'with smaller volumes',
      consul({ persistence: { type: 'claim', size: '1Gi' } }),
      () => {},
    ],
    ['of another tool', consul(), set => (set.metadata.labels = {})],
  ])('reports only the taken name of an app %s', (_, before, change) => {
    const request = consul({
      ifExists: 'refuse',
      persistence: { type: 'claim', size: '2Gi' },
    });
    const objects = existingObjects(before, change);
    expect(assessPreflight(preflightFacts(request, { objects }))).toEqual({
      allowed: false,
      findings: [
        expect.objectContaining({
          level: 'refusal',
          sentence: expect.stringContaining('exists already'),
          page: expect.stringContaining(request.ref.name),
        }),
      ],
    });
  });

  it('refuses each invalid image', () => {
    const html = { source: 'git', repository: 'https://h/a', image: 'A B' };
    const facts = preflightFacts(nginx({ image: 'nginx 1', html }));
    expect(find(facts, 'image')).toMatchObject([
      { level: 'refusal', sentence: expect.stringMatching(/^"nginx 1" is no/) },
      { level: 'refusal', sentence: expect.stringMatching(/^"A B" is no/) },
    ]);
  });

  it('counts zones for anti-affinity by zone', () => {
    const apart = (type: string, topologyKey: string) =>
      find(
        preflightFacts(consul({ antiAffinity: { type, topologyKey } })),
        'nodes',
      )[0];
    const zone = 'topology.kubernetes.io/zone';
    expect(apart('required', zone)).toMatchObject({ level: 'refusal' });
    expect(apart('preferred', zone)).toMatchObject({
      level: 'warning',
      sentence: expect.stringMatching(/1 schedulable zone, .* share one/),
    });
    expect(apart('required', 'rack')).toMatchObject({ level: 'unknown' });
  });

  it('counts regions, and warns about nodes without one', () => {
    const topologyKey = 'topology.kubernetes.io/region';
    const request = consul({ antiAffinity: { type: 'required', topologyKey } });
    const within = (...regions: Array<string | undefined>) => {
      const items = regions.map((region, n) => nodeFacts(`n${n}`, { region }));
      const nodes = { known: true as const, items };
      return find(preflightFacts(request, { nodes }), 'nodes')[0];
    };
    expect(within('a', 'b', 'c')).toMatchObject({ level: 'pass' });
    expect(within('a', 'b', 'b')).toMatchObject({
      level: 'refusal',
      sentence: expect.stringMatching(
        /2 schedulable regions, .* 1 would stay Pending/,
      ),
    });
    expect(within('a', 'b', undefined)).toMatchObject({
      level: 'warning',
      sentence: expect.stringMatching(/missing on 1 of 3 schedulable nodes/),
    });
  });

  it('requires one schedulable node if replicas can share nodes', () => {
    const facts = preflightFacts(nginx(), {
      nodes: { known: true, items: [] },
    });
    expect(find(facts, 'nodes')[0].level).toBe('refusal');
    facts.nodes = { known: true, items: [nodeFacts('n1')] };
    expect(find(facts, 'nodes')[0].level).toBe('pass');
  });

  it('explains when data is lost without PVCs', () => {
    const levelOf = (request: ReturnType<typeof consul>) => {
      const [{ level, sentence }] = find(preflightFacts(request), 'storage');
      return `${level}: ${sentence}`;
    };
    expect(levelOf(consul({ preset: 'course' }))).toMatch(
      /^warning: .* lost with its container/,
    );
    expect(levelOf(consul({ persistence: { type: 'emptyDir' } }))).toMatch(
      /^warning: .* lost with its pod/,
    );
    expect(levelOf(nginx({ volume: { type: 'emptyDir' } }))).toMatch(/^pass: /);
  });

  it('does not take over PVCs that were created for something else', () => {
    const claims: PreflightFacts['claims'] = {
      known: true,
      items: [{ name: 'data-web-0', labels: { app: 'web' } }],
    };
    expect(
      find(preflightFacts(consul(), { claims }), 'storage')[1],
    ).toMatchObject({
      level: 'refusal',
      sentence: expect.stringMatching(/not created for it: data-web-0\.$/),
    });
    const hidden = { known: false as const, message: 'They cannot be read.' };
    expect(
      find(preflightFacts(consul(), { claims: hidden }), 'storage')[1],
    ).toMatchObject({ level: 'unknown' });
  });

  it('warns about leftover PVCs, but not about those of a running app', () => {
    const claims: PreflightFacts['claims'] = {
      known: true,
      items: ['data-web-1', 'data-web-7', 'data-webs-0'].map(name => ({
        name,
        labels: {
          'app.kubernetes.io/managed-by': 'stateful-apps',
          'app.kubernetes.io/instance': 'web',
        },
      })),
    };
    const facts = preflightFacts(consul(), { claims });
    expect(find(facts, 'storage')[1]).toMatchObject({
      level: 'warning',
      sentence: expect.stringMatching(/with their data: data-web-1\.$/),
    });
    facts.objects = existingObjects(consul());
    expect(find(facts, 'storage')).toHaveLength(1);
  });
});
