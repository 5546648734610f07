import {
  AppInputs,
  ClaimFacts,
  ConsulProbe,
  MemberProbe,
  PersistentVolumeFacts,
} from '../../../common';
import {
  LOST_AT,
  LOST_IDS,
  onClaims,
  quorumLostInputs,
  withoutServer,
  withProbe,
} from '../../__testUtils__/quorumLostInputs';
import { planRepair } from '../../plan/planRepair';

describe('fenceOf', () => {
  const inputs = quorumLostInputs();

  it.each<[string, (probes: Map<string, MemberProbe>, uid: string) => void]>([
    ['does not respond', (probes, uid) => probes.delete(uid)],
    [
      'does not report its node ID',
      (probes, uid) => {
        const { nodeId: _, ...probe } = probes.get(uid) as ConsulProbe;
        probes.set(uid, probe);
      },
    ],
  ])(
    'waits for a server that is alive in gossip and %s at the moment',
    (_, silence) => {
      const silent = inputs.pods.find(({ ordinal }) => ordinal === 1)!;
      const member = { port: 8301, status: 'alive', role: 'server' } as const;
      const changed = withProbe(inputs, 0, probe => ({
        ...probe,
        raftServers: probe.raftServers!.map(server =>
          server.nodeId === LOST_IDS[1]
            ? { ...server, address: `${silent.podIP}:8300` }
            : server,
        ),
        members: [
          ...probe.members!,
          {
            ...member,
            name: silent.name,
            address: silent.podIP!,
            nodeId: LOST_IDS[1],
          },
        ],
      }));
      const probes = new Map(changed.probes);
      silence(probes, silent.uid);
      const { guards, steps } = planRepair({ ...changed, probes })!;
      expect(guards.find(it => it.guard === 'LostServersFenced')).toMatchObject(
        {
          outcome: 'unknown',
          sentence: expect.stringContaining('is not responding at the moment'),
        },
      );
      expect(steps).toEqual([]);
    },
  );
});

describe('a deleted server that gossip lists as alive', () => {
  it.each([
    [
      'is awaited at first',
      '2026-11-22T14:37:55Z',
      'unknown',
      /until recently/,
    ],
    ['must be compared if it outlives its pod', LOST_AT, 'fail', /newer data/],
  ])('%s', (_, at, outcome, words) => {
    const inputs = withProbe(quorumLostInputs(), 1, probe => ({
      ...probe,
      members: [
        {
          name: 'consul-2',
          address: '10.244.2.9',
          port: 8301,
          status: 'alive',
          role: 'server',
          nodeId: LOST_IDS[1],
        },
      ],
    }));
    const { guards, steps } = planRepair({
      ...inputs,
      history: inputs.history.map(change => ({ ...change, at })),
    })!;
    expect(guards.find(it => it.guard === 'LostServersFenced')).toMatchObject({
      outcome,
      sentence: expect.stringMatching(words),
    });
    expect(steps).toEqual([]);
  });
});

describe('a lost server whose pod got a new PVC', () => {
  const inputs = onClaims(quorumLostInputs());
  const [, claim] = inputs.claims;
  const [, volume] = inputs.persistentVolumes;
  const UID = '3d1c9a52-77f0-4c1b-9d3e-0b7d5a6f2e14';
  const EARLIER = '2026-11-22T14:00:00Z';
  const KEPT = {
    name: 'pvc-former',
    reclaimPolicy: 'Retain',
    creationTimestamp: EARLIER,
  };

  function onVolume(change: Partial<PersistentVolumeFacts>): AppInputs {
    const own = { ...volume, name: `pvc-${UID}`, ...change };
    const claims = inputs.claims.map(it =>
      it === claim ? { ...it, uid: UID, volumeName: own.name } : it,
    );
    return { ...inputs, claims, persistentVolumes: [own] };
  }

  /** Its successor has not started yet. */
  function pending(from: AppInputs): AppInputs {
    const { uid } = from.pods.find(({ ordinal }) => ordinal === 1)!;
    const probes = new Map(from.probes);
    probes.delete(uid);
    return { ...from, probes };
  }

  function fenceIn(from: AppInputs) {
    const { guards } = planRepair(from)!;
    return guards.find(({ guard }) => guard === 'LostServersFenced')!;
  }

  it.each<[string, Partial<PersistentVolumeFacts>]>([
    ['was provisioned for the PVC', {}],
    [
      'was provisioned for the PVC and is retained',
      { reclaimPolicy: 'Retain' },
    ],
    [
      'has a shortened name and is retained',
      { name: 'pvc-3d1c9a5277f0', reclaimPolicy: 'Retain' },
    ],
    ['is a directory that is deleted with the PVC', { source: 'hostPath' }],
  ])('is fenced if the volume %s', (_, change) => {
    expect(fenceIn(pending(onVolume(change))).outcome).toBe('pass');
  });

  it.each<[string, Partial<PersistentVolumeFacts>]>([
    ['was retained and bound again', KEPT],
    ['is older than the PVC', { name: 'disk-7', creationTimestamp: EARLIER }],
    [
      'is a directory that an operator chose',
      { name: 'disk-7', source: 'hostPath' },
    ],
    ['is a retained directory', { source: 'local', reclaimPolicy: 'Retain' }],
    ['is a directory of a file server', { source: 'nfs' }],
  ])('may find its old data if the volume %s', (_, change) => {
    const found = onVolume(change);
    expect(fenceIn(pending(found))).toMatchObject({
      outcome: 'unknown',
      sentence: expect.stringMatching(/^consul-1 .* may find its old data/),
      command: expect.stringContaining('describe pvc data-consul-1'),
    });
    // It is fenced once the new server responds and is empty.
    const used = withProbe(found, 1, probe => ({
      ...probe,
      raft: { ...probe.raft!, lastLogIndex: 40 },
    }));
    expect(fenceIn(used).outcome).toBe('unknown');
    expect(fenceIn(found).outcome).toBe('pass');
  });

  it.each<[string, Partial<ClaimFacts>, string]>([
    ['may find its data on an unknown volume', {}, 'unknown'],
    [
      'is fenced while its PVC waits for a volume',
      { phase: 'Pending', volumeName: undefined },
      'pass',
    ],
  ])('%s', (_, change, outcome) => {
    const claims = inputs.claims.map(it =>
      it === claim ? { ...it, ...change } : it,
    );
    const lost = pending({ ...inputs, claims, persistentVolumes: [] });
    expect(fenceIn(lost).outcome).toBe(outcome);
  });
});

describe('a lost server without a replacement pod', () => {
  it.each([
    ['is fenced once its kubelet must have seen the deletion', LOST_AT, 'pass'],
    ['may still be terminating', '2026-11-22T14:37:30Z', 'unknown'],
  ])('%s, whatever its replica is waiting for', (_, goneAt, outcome) => {
    const inputs = withoutServer(quorumLostInputs(), 1);
    const [{ from }, ...history] = inputs.history;
    const { guards } = planRepair({
      ...inputs,
      pods: inputs.pods.filter(({ ordinal }) => ordinal !== 1),
      history,
      incarnations: { 1: { ...from, goneAt } },
      previous: {
        ...inputs.previous!,
        identities: [{ ordinal: 1, reason: 'ClaimLost', since: LOST_AT }],
      },
    })!;
    const fence = guards.find(it => it.guard === 'LostServersFenced')!;
    expect(fence.outcome).toBe(outcome);
  });
});

describe('a lost server of a replica that was scaled away', () => {
  const inputs = onClaims(quorumLostInputs());
  const { claims, history, statefulSet } = inputs;
  const [{ from }] = history;
  const claimUids = { data: 'claim-3' };
  const left = { ...claims[1], uid: 'claim-3', name: 'data-consul-3' };
  const [mount] = inputs.pods[0].mounts.slice(-1);

  it.each<[string, ClaimFacts[], string]>([
    ['may return from its PVC', [...claims, left], 'fail'],
    ['is gone with its PVC', claims, 'pass'],
  ])('%s', (_, found, outcome) => {
    const { guards } = planRepair({
      ...inputs,
      claims: found,
      statefulSet: {
        ...statefulSet,
        claimTemplates: [{ name: 'data', accessModes: [] }],
        templateMounts: [mount],
      },
      history: [
        {
          ordinal: 3,
          at: '2026-11-22T14:30:00Z',
          from: { ...from, podUid: 'former-3', nodeId: 'fourth', claimUids },
          to: { podUid: 'later-3', claimUids },
        },
        ...history,
      ],
    })!;
    const fence = guards.find(it => it.guard === 'LostServersFenced')!;
    expect(fence.outcome).toBe(outcome);
  });
});
