import {
  AppInputs,
  ConsulMemberFacts,
  ContainerFacts,
} from '../../../../common';
import { assessApp } from '../../../../status/assessApp';
import {
  onClaims,
  onEmptyDir,
  quorumLostInputs,
  withProbe,
} from '../../../__testUtils__';
import { planRepair } from '../../../plan/planRepair';

const inputs = quorumLostInputs();

function stepOf(seen: AppInputs, type: string) {
  return planRepair(seen)!.steps.find(({ action }) => action?.type === type);
}

function withClients(...clients: Array<Partial<ConsulMemberFacts>>) {
  return withProbe(inputs, 0, probe => ({
    ...probe,
    members: [
      ...probe.members!,
      ...clients.map(client => ({
        ...{ name: 'shop', address: '10.0.0.7', port: 8301 },
        ...({ role: 'client', status: 'alive' } as const),
        ...client,
      })),
    ],
  }));
}

describe('the plan of a rebuild', () => {
  it('reconnects the client agents that are alive', () => {
    const seen = withClients(
      {},
      { name: 'cart', address: 'fd00::7' },
      { name: 'gone', status: 'failed' },
      { name: 'odd', address: '$(reboot)' },
    );
    const step = stepOf(seen, 'reconnect-clients')!;
    expect(step.sentence).toBe('Reconnect 2 client agents to the new servers.');
    expect(step.action).toMatchObject({
      agents: [
        { name: 'cart', address: '[fd00::7]:8301' },
        { name: 'shop', address: '10.0.0.7:8301' },
      ],
    });
    expect(step.commands[0]).toContain('join "[fd00::7]:8301" 10.0.0.7:8301');
  });

  it('has no such step without client agents, or if the survivor keeps its address', () => {
    expect(stepOf(inputs, 'reconnect-clients')).toBeUndefined();
    const inPlace = onEmptyDir(withClients({}));
    expect(stepOf(inPlace, 'reconnect-clients')).toBeUndefined();
  });

  it('prints a rescue server with the security context of the servers, in its own datacenter and on loopback', () => {
    const seen = withProbe(inputs, 0, it => ({ ...it, datacenter: 'eu' }));
    const container = {
      name: 'consul',
      securityContext: { runAsNonRoot: true, capabilities: { drop: ['ALL'] } },
    };
    const statefulSet = {
      ...seen.statefulSet,
      podSettings: { containers: [container] },
    };
    const { commands } = stepOf({ ...seen, statefulSet }, 'prove-copy')!;
    const [, manifest] = /printf %s '(.*?)'/.exec(commands[0])!;
    expect(JSON.parse(manifest).spec.containers).toMatchObject([container]);
    const text = commands.join('\n');
    expect(text).toContain('-datacenter=eu -bind=127.0.0.1');
    expect(text).toContain('"address":"127.0.0.1:8300"');
    expect(text).not.toContain('hclic');
  });

  it('copies the license of Consul Enterprise (constructed fixture)', () => {
    const seen = withProbe(inputs, 0, it => ({ ...it, build: '1.19.2+ent' }));
    const text = stepOf(seen, 'prove-copy')!.commands.join('\n');
    expect(text).toContain('cat > /tmp/consul.hclic');
    expect(text).toContain('CONSUL_LICENSE_PATH=/tmp/consul.hclic consul');
  });
});

describe('a server container with its own restart policy', () => {
  function withPolicy(seen: AppInputs, policy: Partial<ContainerFacts>) {
    const pods = seen.pods.map(pod => ({
      ...pod,
      containers: pod.containers.map(it => ({ ...it, ...policy })),
    }));
    return { ...seen, pods };
  }
  const NEVER = { restartPolicy: 'Never' } as const;
  const rule = (operator: 'In' | 'NotIn', ...exitCodes: number[]) => ({
    ...NEVER,
    restartRules: [{ operator, exitCodes }],
  });

  it.each<[Partial<ContainerFacts>, string]>([
    [NEVER, 'save-and-rebuild'],
    [rule('In', 42), 'save-and-rebuild'],
    [rule('NotIn', 0, 2), 'save-and-rebuild'],
    [rule('In', 2), 'restart-in-place'],
    [rule('NotIn', 0), 'restart-in-place'],
    [{ restartPolicy: 'OnFailure' }, 'restart-in-place'],
  ])('%j on an emptyDir gets the strategy %s', (policy, strategy) => {
    const plan = planRepair(withPolicy(onEmptyDir(inputs), policy));
    expect(plan?.strategy).toBe(strategy);
  });

  it('is named as the reason for a rebuild, unlike data in the container', () => {
    expect(planRepair(withPolicy(onEmptyDir(inputs), NEVER))?.why).toMatch(
      /^Kubernetes would not restart the container/,
    );
    expect(planRepair(inputs)?.why).toMatch(/^The data is in the container/);
  });

  it('loses its emptyDir in a crash', () => {
    const view = assessApp(withPolicy(onEmptyDir(inputs), NEVER), 1);
    expect(
      view.identities[0].volumes.find(it => it.source === 'emptyDir')?.sentence,
    ).toContain('A crash ends the pod');
  });

  it('is not rebuilt on a PVC, which would keep the old data', () => {
    const plan = planRepair(withPolicy(onClaims(inputs), NEVER));
    expect(plan?.guards.find(it => it.guard === 'CanFormAgain')).toMatchObject({
      outcome: 'fail',
      sentence: expect.stringContaining('restartPolicy'),
    });
  });
});
