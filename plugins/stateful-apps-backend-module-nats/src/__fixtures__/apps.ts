import { detectApp } from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { planRepair } from '@stateful-apps/engine/operations';
import { parseMemberAnswers } from '@stateful-apps/engine/probe';
import { assessApp, loadFixture } from '@stateful-apps/engine/testUtils';
import { detectNats } from '../detectNats';
import { parseNats, PATHS } from '../parseNats';

export type Responses = Record<string, { status: number; body: any }>;
export type Recording = {
  writes?: boolean;
  servers: Record<string, Responses>;
};

const nats = {
  ...{ id: 'nats', lagLimit: 1000, paths: Object.values(PATHS) },
  ...{ detect: detectNats, parse: parseNats },
};

export function probeOf(responses: Responses, pod?: string) {
  const answers = nats.paths.flatMap(path => {
    const { status, body } = responses[path] ?? {};
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    return status ? [[path, { status, body: text }] as const] : [];
  });
  const replica = pod
    ? { pod, ordinal: Number(pod.split('-').pop()) }
    : undefined;
  return parseMemberAnswers(nats, new Map(answers), replica);
}

/**
 * Three replicas with PVCs at /consul/data. A server without responses has no pod.
 *
 * @param name - The StatefulSet's name in the recording.
 */
export function appOf({ servers }: Recording, name = 'nats'): AppInputs {
  const inputs = loadFixture('consul-persistent-healthy');
  const containers = [{ name: 'consul', image: 'nats:2.15' }];
  inputs.statefulSet.app = detectApp({ spec: { containers } }, {}, [nats]);
  inputs.statefulSet.podManagementPolicy = 'Parallel';
  inputs.pods = inputs.pods.filter(pod => servers[pod.ordinal!]);
  const reports = inputs.pods.map(({ uid, ordinal }) => ({
    ...{ kind: 'provider' as const, podUid: uid, at: inputs.now },
    ...probeOf(servers[ordinal!], `${name}-${ordinal}`),
  }));
  return {
    ...inputs,
    raft: undefined,
    probes: new Map(),
    reports: new Map(reports.map(it => [it.podUid, it])),
  };
}

export function edited(recording: Recording, edit: (all: Responses) => void) {
  const copy = structuredClone(recording);
  Object.values(copy.servers).forEach(edit);
  return copy;
}

export const statusOf = (inputs: AppInputs) => assessApp(inputs, 0).verdict;
export const restart = (inputs: AppInputs) =>
  planRepair(inputs, { repair: 'restart' });
export const refusals = (inputs: AppInputs) =>
  restart(inputs).guards.filter(it => it.outcome !== 'pass');
