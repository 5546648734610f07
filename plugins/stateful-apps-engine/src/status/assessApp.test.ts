import * as fc from 'fast-check';
import { existsSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { gzipSync } from 'zlib';
import { FIXTURE_NAMES, FixtureName, loadFixture } from '../__fixtures__';
import { AppInputs, RESOURCE_NAMES, ResourceName, sentView } from '../common';
import { assessApp } from './assessApp';

const UPDATE = process.env.UPDATE_GOLDEN === '1';

function assess(name: FixtureName, change?: (inputs: AppInputs) => void) {
  const inputs = loadFixture(name);
  change?.(inputs);
  return assessApp(inputs, 1);
}

const TOLERATES_ONE = 'Healthy. Can tolerate 1 more server failure.';

describe('assessApp', () => {
  describe.each(FIXTURE_NAMES)('%s', name => {
    const view = JSON.parse(JSON.stringify(sentView(assess(name))));
    const directory = join(__dirname, '../__fixtures__', name);

    if (existsSync(directory)) {
      it('matches the golden view', () => {
        const path = join(directory, 'view.json');
        if (UPDATE) writeFileSync(path, `${JSON.stringify(view, null, 2)}\n`);
        expect(view).toEqual(JSON.parse(readFileSync(path, 'utf8')));
      });
    }

    it('gives every object one verdict with a reason and a sentence', () => {
      for (const item of [view.verdict, ...view.identities]) {
        expect(item.reason).toMatch(/^[A-Z][A-Za-z]+$/);
        expect(item.sentence).toMatch(/^[^\s].*[^\s]$/);
        expect(item.sentence).not.toMatch(/undefined|null|NaN|\[object/);
      }
      for (const fact of view.verdict.evidence) {
        expect(fact.value.length).toBeLessThanOrEqual(200);
      }
    });
  });

  it.each<[FixtureName, string, string]>([
    ['consul-healthy', 'healthy', TOLERATES_ONE],
    ['consul-no-volume', 'healthy', TOLERATES_ONE],
    ['consul-persistent-healthy', 'healthy', TOLERATES_ONE],
    ['single', 'healthy', 'Healthy. One more server failure stops writes.'],
    ['web-two-identities', 'healthy', 'Healthy. 2 of 2 replicas are ready.'],
    [
      'web-same-page',
      'needs-person',
      'web-same-0: Serves the same page as web-same-1, although each replica has its own volume. Also affected: web-same-1.',
    ],
    ['twenty-identities', 'healthy', 'Healthy. 20 of 20 replicas are ready.'],
    [
      'consul-one-lost-just-now',
      'healing',
      'consul-headless-2: The server is joining; it is not in Raft yet. One more server failure stops writes.',
    ],
    [
      'consul-one-lost-healing',
      'healing',
      'consul-headless-2: The server is joining; it is not in Raft yet. One more server failure stops writes.',
    ],
    [
      'consul-persistent-one-lost',
      'healing',
      'consul-persistent-1: The server is back at a new address that the other servers do not know yet. One more server failure stops writes.',
    ],
    [
      'consul-quorum-lost-survivor-has-data',
      'needs-person',
      'Quorum lost. Do not delete or restart consul-0: its data would be lost. Writes are failing: 1 of 3 voters is alive.',
    ],
    [
      'pending-no-storage',
      'needs-person',
      'web-pending-0: PVC www-web-pending-0 is not bound: StorageClass fast does not exist.',
    ],
    [
      'condemned-and-leftover',
      'healing',
      'web-shrinking-2: Being removed: the StatefulSet is scaled to 2 replicas.',
    ],
    ['rbac-no-claims', 'healthy', TOLERATES_ONE],
  ])('reports %s as %s: %s', (name, state, sentence) => {
    const { verdict } = assess(name);
    expect(verdict.state).toBe(state);
    expect(verdict.sentence).toBe(sentence);
  });

  it('shows the evidence for a healthy quorum, and its source', () => {
    const inputs = loadFixture('consul-persistent-healthy');
    const [leader] = inputs.pods;
    expect(assessApp(inputs, 1).verdict.evidence).toEqual([
      {
        object: 'Consul/consul-persistent-0',
        field: '/v1/operator/raft/configuration',
        value: 'leader consul-persistent-0, 3 of 3 voters alive, 2 needed',
        at: inputs.probes.get(leader.uid)!.at.replace(/\.\d+/, ''),
      },
      expect.objectContaining({ field: 'status.readyReplicas', value: '3' }),
    ]);
  });

  it('uses the singular for a single replica', () => {
    const { verdict } = assess('web-two-identities', inputs => {
      inputs.statefulSet.replicas = 1;
      inputs.statefulSet.status.readyReplicas = 1;
      inputs.pods = inputs.pods.filter(pod => pod.ordinal === 0);
    });
    expect(verdict.sentence).toBe('Healthy. The only replica is ready.');
  });

  it.each<[FixtureName, number]>([
    ['consul-healthy', 1500],
    ['consul-no-volume', 1500],
    ['consul-persistent-healthy', 1500],
    ['web-two-identities', 1500],
    // Unhealthy views have longer messages.
    ['consul-one-lost-healing', 1800],
    ['consul-one-lost-just-now', 1800],
    ['consul-persistent-one-lost', 1800],
    ['consul-quorum-lost-survivor-has-data', 1800],
  ])(
    'keeps the sent view of %s below 6 kB, and %i B with gzip',
    (name, zipped) => {
      const view = assessApp(loadFixture(name), Date.parse('2026-11-22'));
      view.sentAt = '2026-11-22T10:00:00.123Z';
      view.advice = { high: 2, medium: 2, low: 1 };
      const text = JSON.stringify(sentView(view));
      expect(Buffer.byteLength(text)).toBeLessThanOrEqual(6000);
      expect(gzipSync(text).length).toBeLessThanOrEqual(zipped);
    },
  );

  it.each(FIXTURE_NAMES.filter(name => name !== 'twenty-identities'))(
    'keeps the view of %s below 6 kB, and 2 kB with gzip',
    name => {
      const text = JSON.stringify(sentView(assess(name)));
      expect(Buffer.byteLength(text)).toBeLessThanOrEqual(6000);
      expect(gzipSync(text).length).toBeLessThanOrEqual(2000);
    },
  );

  it('keeps the view of three servers below 6 kB with all optional fields', () => {
    const view = assess('consul-persistent-healthy', inputs => {
      inputs.entityRefs = ['component:default/consul-persistent'];
      inputs.usage = inputs.pods.map(pod => ({
        podUid: pod.uid,
        volume: 'data',
        at: inputs.now,
        usedBytes: 67_108_864,
        capacityBytes: 1_073_741_824,
        inodesUsed: 100,
        inodes: 65_536,
      }));
      inputs.history = inputs.pods.map(pod => ({
        ordinal: pod.ordinal!,
        at: inputs.now,
        from: { podUid: pod.uid, claimUids: { data: 'a' } },
        to: { podUid: pod.uid, claimUids: { data: 'a' } },
      }));
      delete inputs.usageUnknown;
    });
    expect(view.identities.every(item => item.replaced)).toBe(true);
    view.advice = { high: 10, medium: 10, low: 10 };
    expect(JSON.stringify(sentView(view)).length).toBeLessThan(6000);
  });

  it('does not count a killed server as alive, although gossip still does', () => {
    const inputs = loadFixture('consul-one-lost-just-now');
    const gossip = [...inputs.probes.values()].flatMap(probe =>
      probe.kind === 'consul' ? (probe.members ?? []) : [],
    );
    expect(gossip.every(member => member.status === 'alive')).toBe(true);

    const view = assessApp(inputs, 1);
    expect(view.quorum).toMatchObject({
      voters: 3,
      aliveVoters: 2,
      canLose: 0,
    });
    expect(view.otherMembers).toContainEqual(
      expect.objectContaining({
        name: 'consul-headless-2',
        gossip: 'unknown',
        voter: true,
        error: 'The pod is gone; the servers do not know that yet.',
      }),
    );
  });

  it('distinguishes the survivor with data from empty servers', () => {
    const view = assess('consul-quorum-lost-survivor-has-data');
    expect(
      view.identities.map(({ member }) => [
        member?.raft,
        member?.voter,
        member?.lastIndex,
        member?.seenAliveBy,
      ]),
    ).toEqual([
      ['candidate', true, 40, [0, 1, 2]],
      ['none', false, 0, [0, 1, 2]],
      ['none', false, 0, [0, 1, 2]],
    ]);
    expect(view.otherMembers.map(item => [item.voter, item.name])).toEqual([
      [true, '(unknown)'],
      [true, '(unknown)'],
    ]);
    expect(view.quorum?.leader).toBeUndefined();
  });

  it('lists members without a replica separately', () => {
    expect(assess('consul-healthy').otherMembers).toEqual([
      expect.objectContaining({ name: 'consul-client', role: 'client' }),
    ]);
  });

  describe('unknown is never healthy', () => {
    const NEEDED: ResourceName[] = ['statefulsets', 'pods'];

    it('for every state of every resource, alone and together', async () => {
      await fc.assert(
        fc.property(
          fc.constantFrom(...FIXTURE_NAMES),
          fc.dictionary(
            fc.constantFrom(...RESOURCE_NAMES),
            fc.constantFrom(
              'loading' as const,
              'stale' as const,
              'forbidden' as const,
              'failed' as const,
            ),
          ),
          (name, states) => {
            const view = assess(name, inputs => {
              for (const item of inputs.freshness) {
                item.state = states[item.resource] ?? item.state;
              }
            });
            const blind = NEEDED.some(resource => states[resource]);
            expect(blind && view.verdict.state !== 'unknown').toBe(false);
            const rest = [
              ...view.identities.map(item => item.state === 'unknown'),
              view.quorum?.canLose === undefined,
            ];
            expect(states.pods === undefined || rest.every(Boolean)).toBe(true);
            expect(view.notLive.length).toBe(
              new Set([
                ...Object.keys(states),
                ...loadFixture(name)
                  .freshness.filter(item => item.state !== 'live')
                  .map(item => item.resource),
              ]).size,
            );
          },
        ),
        { numRuns: 300 },
      );
    });

    it.each<ResourceName>([
      'events',
      'nodes',
      'persistentvolumeclaims',
      'persistentvolumes',
      'services',
      'endpointslices',
      'storageclasses',
      'poddisruptionbudgets',
      'controllerrevisions',
      'volumeattachments',
    ])('and without %s only the fields derived from them degrade', resource => {
      const view = assess('consul-persistent-healthy', inputs => {
        const item = inputs.freshness.find(fact => fact.resource === resource)!;
        item.state = 'forbidden';
        item.missingVerb = 'list';
      });
      expect(view.verdict.state).toBe('healthy');
      expect(view.notLive.map(item => item.resource)).toEqual([resource]);
    });

    it.each<[FixtureName, ResourceName]>([
      ['consul-persistent-healthy', 'persistentvolumeclaims'],
      ['consul-persistent-healthy', 'nodes'],
      ['web-two-identities', 'nodes'],
    ])('%s waits until %s have been read once', (name, resource) => {
      const { verdict } = assess(name, inputs => {
        inputs.freshness.find(fact => fact.resource === resource)!.state =
          'loading';
      });
      expect(verdict).toMatchObject({
        state: 'unknown',
        reason: 'StillLoading',
        sentence: `Unknown: still loading ${resource}.`,
      });
    });

    it('and an app without PVCs does not wait for them', () => {
      const { verdict } = assess('consul-no-volume', inputs => {
        inputs.freshness.find(
          fact => fact.resource === 'persistentvolumeclaims',
        )!.state = 'loading';
      });
      expect(verdict.state).toBe('healthy');
    });

    it('names the missing verb if PVCs are forbidden', () => {
      const [identity] = assess('rbac-no-claims').identities;
      expect(identity.volumes[0]).toMatchObject({
        survival: 'unknown',
        sentence:
          'Unknown: permission denied: cannot list persistentvolumeclaims.',
        claim: { phase: 'Unknown' },
      });
    });

    it('reports since when the watch on pods is stale', () => {
      const view = assess('stale-watch');
      expect(view.verdict).toMatchObject({
        state: 'unknown',
        reason: 'Unreadable',
      });
      expect(view.verdict.sentence).toContain(view.asOf);
      expect(view.identities).toHaveLength(3);
      expect(view.identities[0].pod?.phase).toBe('Running');
    });

    it('reports why members were not queried', () => {
      const view = assess('probing-off');
      expect(view.verdict).toMatchObject({
        state: 'unknown',
        reason: 'AccessPrevented',
        sentence:
          'Quorum unknown: Permission denied: cannot get pods/proxy. Bind the probe role.',
      });
      expect(view.quorum).toEqual({ sentence: expect.any(String) });
    });

    it('ignores probes that are too old or from an earlier container', () => {
      const old = assess('consul-healthy', inputs => {
        inputs.now = new Date(Date.parse(inputs.now) + 151_000).toISOString();
      });
      expect(old.verdict.state).toBe('unknown');
      const restarted = assess('consul-healthy', inputs => {
        inputs.pods[1].containers[0].startedAt = inputs.now;
      });
      expect(restarted.identities[1]).toMatchObject({
        state: 'healing',
        reason: 'Starting',
      });
      expect(restarted.verdict.state).toBe('healing');
    });
  });

  it('counts the pods on a shared node that do not fit in the sentence', () => {
    const { set } = assess('twenty-identities', inputs => {
      inputs.statefulSet.separation = { rules: [], requiredTerms: 0 };
      inputs.pods.forEach((pod, index) => {
        pod.nodeName = `node-${index % 3}`;
      });
    });
    expect(set.apart?.sentence).toMatch(
      /: \S+-0, \S+-3, \S+-6 and 4 more on node-0; .* and 4 more on node-1; and likewise on one more node\.$/,
    );
  });

  it('is deterministic and does not modify its inputs', () => {
    for (const name of FIXTURE_NAMES) {
      const inputs = loadFixture(name);
      const before = JSON.stringify([inputs, [...inputs.probes]]);
      const first = JSON.stringify(assessApp(inputs, 7));
      expect(JSON.stringify(assessApp(inputs, 7))).toBe(first);
      expect(JSON.stringify([inputs, [...inputs.probes]])).toBe(before);
    }
  });

  it('assesses thousands of apps quickly', () => {
    const inputs = loadFixture('consul-persistent-healthy');
    for (let revision = 1; revision <= 2000; revision += 1) {
      expect(assessApp(inputs, revision).revision).toBe(revision);
    }
  });
});
