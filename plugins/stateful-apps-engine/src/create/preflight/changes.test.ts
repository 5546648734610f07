import {
  parseConsulInput,
  parseNginxInput,
  PreflightFinding,
} from '../../common';
import {
  existingObjects,
  nodeFacts,
  preflightFacts,
} from '../__testUtils__/preflightFacts';
import { assessPreflight } from './assessPreflight';
import { judgedVersion } from './changes';
import { PreflightFacts } from './PreflightFacts';

const place = { cluster: 'one', namespace: 'course', name: 'web' };
const consul = (choices: object = {}) =>
  parseConsulInput({ ...place, ...choices });
const nginx = (choices: object = {}) =>
  parseNginxInput({ ...place, ...choices });

const HEALTHY = { state: 'healthy', sentence: 'Healthy.' } as const;
const NEWER = { image: 'hashicorp/consul:1.23' };

function factsOf(
  wanted: PreflightFacts['request'],
  before: PreflightFacts['request'],
  { ready, ...changes }: Partial<PreflightFacts> & { ready?: number } = {},
): PreflightFacts {
  return preflightFacts(wanted, {
    verdict: HEALTHY,
    nodes: {
      known: true,
      items: ['a', 'b', 'c', 'd', 'e'].map(name => nodeFacts(name)),
    },
    objects: existingObjects(before, set => {
      if (ready !== undefined) set.status.readyReplicas = ready;
    }),
    ...changes,
  });
}

function found(facts: PreflightFacts): PreflightFinding[] {
  return assessPreflight(facts).findings.filter(
    ({ check }) => check === 'change',
  );
}

describe('a preflight of a change', () => {
  it.each([
    ['another image', NEWER, {}],
    ['more servers', { servers: 5 }, {}],
    ['fewer servers', { servers: 3 }, { servers: 5 }],
  ])('lets a healthy Consul cluster get %s', (_, wanted, before) => {
    const facts = factsOf(consul(wanted), consul(before));
    expect(found(facts)[0]).toMatchObject({
      level: 'pass',
      sentence: expect.stringMatching(/is healthy; this will (remove|replace)/),
    });
    expect(assessPreflight(facts).allowed).toBe(true);
  });

  it('explains how to change min_quorum in a running cluster', () => {
    const facts = factsOf(consul({ servers: 5 }), consul());
    expect(found(facts)).toContainEqual({
      check: 'change',
      level: 'warning',
      sentence: expect.stringMatching(
        /does not set autopilot’s min_quorum to 3/,
      ),
      next: expect.stringMatching(
        /kubectl -n course exec web-0 -- consul operator autopilot set-config -min-quorum=3/,
      ),
    });
    expect(found(factsOf(consul(NEWER), consul()))).toHaveLength(1);
  });

  it.each<[string, Parameters<typeof factsOf>[2], RegExp]>([
    ['a server is down', { ready: 2 }, /2 of 3 servers are ready/],
    [
      'its quorum is at stake',
      {
        verdict: {
          state: 'healing',
          sentence: 'One more server failure stops writes.',
        },
      },
      /lose quorum.*One more server failure stops writes\./,
    ],
    [
      'its members cannot be queried',
      { verdict: { state: 'unknown', sentence: 'Quorum unknown.' } },
      /Quorum unknown/,
    ],
    [
      'it has not been assessed yet',
      { verdict: undefined },
      /not been assessed yet/,
    ],
  ])('refuses to replace or remove servers while %s', (_, state, words) => {
    for (const [wanted, before] of [
      [consul(NEWER), consul()],
      [consul({ servers: 3 }), consul({ servers: 5 })],
    ]) {
      const facts = factsOf(wanted, before, state);
      const [refusal] = found(facts);
      expect(refusal.level).toBe('refusal');
      expect(refusal.next).toMatch(/Retry once the cluster is healthy/);
      expect(assessPreflight(facts).allowed).toBe(false);
    }
    const [{ sentence }] = found(factsOf(consul(NEWER), consul(), state));
    expect(sentence).toMatch(words);
  });

  it('allows an unchanged request for a broken cluster', () => {
    const facts = factsOf(consul(), consul(), {
      ready: 1,
      verdict: { state: 'needs-person', sentence: 'Quorum is lost.' },
    });
    expect(found(facts)).toEqual([]);
    expect(assessPreflight(facts).allowed).toBe(true);
    expect(judgedVersion(facts)).toBeUndefined();
  });

  it('requires capacity only if new pods are scheduled', () => {
    const cramped: Parameters<typeof factsOf>[2] = {
      nodes: {
        known: true,
        items: [nodeFacts('a'), nodeFacts('b', { unschedulable: true })],
      },
      storageClasses: { known: true, items: [] },
    };
    const levelsOf = (facts: PreflightFacts) =>
      assessPreflight(facts)
        .findings.filter(({ check }) => ['nodes', 'storage'].includes(check))
        .map(({ level }) => level);
    const same = factsOf(consul(), consul(), cramped);
    expect(levelsOf(same)).toEqual(['warning', 'warning']);
    expect(assessPreflight(same).allowed).toBe(true);
    for (const wanted of [consul(NEWER), consul({ servers: 5 })]) {
      const more = factsOf(wanted, consul(), cramped);
      expect(levelsOf(more)).toEqual(['refusal', 'refusal']);
    }
  });

  it('allows scaling up from zero', () => {
    const facts = factsOf(consul(NEWER), consul(), { verdict: undefined });
    for (const each of facts.objects) {
      if (each.state === 'present' && each.object.kind === 'StatefulSet') {
        (each.found as any).spec.replicas = 0;
      }
    }
    expect(found(facts)).toEqual([]);
  });

  it('warns if replaced pods have no PVCs', () => {
    for (const type of ['none', 'emptyDir']) {
      const before = { persistence: { type } };
      const facts = factsOf(consul({ ...before, ...NEWER }), consul(before));
      expect(found(facts)).toMatchObject([
        { level: 'pass' },
        { level: 'warning', sentence: expect.stringMatching(/Without a PVC/) },
      ]);
    }
    expect(found(factsOf(nginx({ replicas: 3 }), nginx()))).toEqual([]);
  });

  it.each([
    ['the only server', { servers: 1 }, /^The only server .* all data/],
    [
      'servers that do not leave first',
      { leave: { enabled: false } },
      /^The servers .* without leaving first, and all data/,
    ],
  ])('refuses to replace %s if the data is not on a PVC', (_, more, words) => {
    const before = { ...more, persistence: { type: 'emptyDir' } };
    const facts = factsOf(consul({ ...before, ...NEWER }), consul(before));
    expect(found(facts)).toContainEqual(
      expect.objectContaining({
        level: 'refusal',
        sentence: expect.stringMatching(words),
        next: expect.stringMatching(/snapshot.*If Argo CD/),
      }),
    );
    const kept = factsOf(consul({ ...more, ...NEWER }), consul(more));
    expect(assessPreflight(kept).allowed).toBe(true);
  });

  it('refuses to replace servers faster than they become voters, and says how to slow it down', () => {
    const before = { preset: 'course' };
    const facts = factsOf(consul({ ...before, ...NEWER }), consul(before));
    expect(found(facts)).toContainEqual({
      check: 'change',
      level: 'refusal',
      sentence: expect.stringMatching(/faster than a new server becomes/),
      next: expect.stringMatching(
        /kubectl -n course patch statefulset web .*"minReadySeconds":30/,
      ),
    });
    // The dry run's result after the user has applied the fix.
    for (const each of facts.objects) {
      if (each.state !== 'present' || !each.tried) continue;
      if (each.object.kind !== 'StatefulSet' || 'refused' in each.tried)
        continue;
      (each.tried.after as any).spec.minReadySeconds = 30;
    }
    expect(assessPreflight(facts).allowed).toBe(true);
  });

  it('returns the checked resourceVersion if pods are replaced or removed', () => {
    expect(judgedVersion(factsOf(consul(NEWER), consul()))).toBe('7');
  });

  it('reports a rejected change, and names the field manager', () => {
    const facts = factsOf(consul(), consul());
    facts.objects = facts.objects.map(each =>
      each.object.kind === 'Service' && each.state === 'present'
        ? {
            ...each,
            tried: {
              refused: 'conflict',
              message: 'conflict with "kubectl-edit": .spec.ports',
            },
          }
        : each,
    );
    const { findings, allowed } = assessPreflight(facts);
    expect(allowed).toBe(false);
    expect(findings).toContainEqual({
      check: 'names',
      level: 'refusal',
      sentence:
        'Service course/web exists, and the API server rejects the change: conflict with "kubectl-edit": .spec.ports',
      next: expect.stringMatching(/^Conflicts are not forced/),
    });
  });
});
