import {
  AppInputs,
  DetectedProvider,
  MemberReport,
  ProviderProbe,
} from '../common';
import { readInputs } from './readInputs';

/** A member's report, where it differs from a healthy one. `down` has no pod, and `silent` times out. */
export type MemberCase = Partial<MemberReport> | 'down' | 'silent';

/**
 * Three recorded pods with PVCs, as an app with a member health provider. The
 * member IDs are m0 to m2, and m1 is the leader.
 */
export function memberInputs(
  cases: readonly MemberCase[] = [],
  provider: Partial<DetectedProvider> = {},
  all: Partial<MemberReport> = {},
): AppInputs {
  const inputs = readInputs('consul-persistent-healthy');
  const { endpoint, data } = inputs.statefulSet.app;
  const pods = inputs.pods.filter(pod => cases[pod.ordinal!] !== 'down');
  const probes = pods.map(({ uid, ordinal = 0 }): ProviderProbe => {
    const about = { kind: 'provider', podUid: uid, at: inputs.now } as const;
    const given = cases[ordinal];
    if (typeof given === 'string') {
      const message = 'No response within 3 s.';
      return {
        ...about,
        errors: [{ kind: 'timeout', endpoint: 'GET /status', message }],
      };
    }
    const report: MemberReport = {
      id: `m${ordinal}`,
      role: ordinal === 1 ? 'leader' : 'follower',
      ...{ hasLeader: true, serving: true, committed: 500, applied: 500 },
      members: [{ id: 'm0' }, { id: 'm1' }, { id: 'm2' }],
      membersComplete: true,
      problems: [],
      ...all,
      ...given,
    };
    return { ...about, report, errors: [] };
  });
  return {
    ...inputs,
    pods,
    probes: new Map(),
    reports: new Map(probes.map(probe => [probe.podUid, probe])),
    raft: undefined,
    statefulSet: {
      ...inputs.statefulSet,
      podManagementPolicy: 'Parallel',
      app: {
        ...{ kind: 'other', settings: [], endpoint, data },
        provider: {
          ...{ id: 'ledger', lagLimit: 100, hasReadinessProbe: true },
          ...{ addCommand: 'ctl add', removeCommand: 'ctl remove <id>' },
          hasAllData: true,
          ...provider,
        },
      },
    },
  };
}

/** The report of a member that knows no leader. */
export const LEADERLESS: Partial<MemberReport> = {
  role: 'follower',
  hasLeader: false,
  serving: false,
};
