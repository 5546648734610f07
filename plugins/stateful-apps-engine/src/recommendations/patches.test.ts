import { loadFixture } from '../__fixtures__';
import { adviceOn } from './__testUtils__/adviceOn';
import { AppObjects } from './__testUtils__/AppObjects';
import { change } from './__testUtils__/change';
import { advise } from './advise';

const COURSE = AppObjects.load('course-3');
const {
  emptyDir,
  HOST,
  OWN,
  ACL,
  HTTPS,
  podOf,
  consulOf,
  args,
  env,
  servers,
  join,
  probe,
  exec,
  required,
  service,
  all,
} = change;

const PATCH = 'kubectl -n course patch statefulset consul';
const BY_ROLL_OUT = `${PATCH} --type=strategic --patch-file=advice.yaml`;

describe('a recommendation', () => {
  it('leaves rules about other pods in place', () => {
    const other = { matchLabels: { app: 'other' } };
    const app = COURSE.with(
      required({ labelSelector: other, topologyKey: HOST }),
    );
    const { patch } = adviceOn(app, 'NotKeptApart')!;
    const [, set] = app.patched(patch!).objects;
    const { podAntiAffinity } = podOf(set).affinity;
    expect(
      podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.map(
        (term: any) => term.labelSelector,
      ),
    ).toEqual([other, OWN]);
  });

  it('does not patch an argument that has changed meanwhile', () => {
    const app = COURSE.with(set => {
      set.spec.replicas = 5;
    });
    const { patch } = adviceOn(app, 'BootstrapExpectUnlikeReplicas')!;
    const moved = app.with(set => consulOf(set).args.unshift('-ui'));
    expect(() => moved.patched(patch!)).toThrow();
  });

  it('has instructions but no patch if a script starts the agent', () => {
    const app = AppObjects.load('consul-k8s').with(set => {
      set.spec.replicas = 5;
    });
    const item = adviceOn(app, 'BootstrapExpectUnlikeReplicas')!;
    expect(item.remedy).toMatch(/Set bootstrap-expect to 5/);
    expect(item.patch).toBeUndefined();
    expect(item.commands).toBeUndefined();
  });

  it('picks another volume name if the default is in use', () => {
    const app = AppObjects.load('course-1').with(set => {
      podOf(set).volumes = [{ name: 'data', configMap: { name: 'a' } }];
    });
    expect(adviceOn(app, 'NoPersistence')!.patch!.yaml).toMatch(/name: data-1/);
  });

  it('replaces an ephemeral volume with a PVC', () => {
    const app = COURSE.with(emptyDir);
    const { patch } = adviceOn(app, 'NoPersistence')!;
    const [, set] = app.patched(patch!).objects;
    expect(podOf(set).volumes).toEqual([]);
    expect(consulOf(set).volumeMounts).toEqual([
      { name: 'data', mountPath: '/consul/data' },
    ]);
    expect(set.spec.volumeClaimTemplates[0].metadata.name).toBe('data');
  });

  it('does not patch a Service for external clients', () => {
    const app = COURSE.with(service({ type: 'LoadBalancer' }));
    const item = adviceOn(app, 'ServiceNotHeadless')!;
    expect(item.patch).toBeUndefined();
    expect(item.remedy).toMatch(/LoadBalancer/);
  });

  it('also sets min_quorum in the running cluster', () => {
    const set = /exec consul-0 .* set-config -min-quorum=2$/;
    expect(adviceOn(COURSE, 'MinQuorumZero')!.commands!.at(-1)).toMatch(set);
    const isZero = COURSE.with(args('-hcl=autopilot { min_quorum = 0 }'));
    expect(adviceOn(isZero, 'MinQuorumZero')!.commands).toEqual([
      expect.stringMatching(set),
    ]);
  });

  it('replaces each Consul server only after the previous one is a voter', () => {
    const { commands } = adviceOn(COURSE, 'LeaveCutShort')!;
    expect(commands).toEqual([
      expect.stringMatching(/^votes\(\) .* list-peers/),
      expect.stringMatching(/^all_vote\(\) /),
      'all_vote',
      `${PATCH} --type=merge -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'`,
      BY_ROLL_OUT,
      expect.stringMatching(
        /^\(all_vote && for pod in consul-0 .*done\) && kubectl .*"RollingUpdate"/,
      ),
    ]);
    const held = COURSE.with(({ spec }) => {
      spec.updateStrategy = { rollingUpdate: { partition: 1 } };
    });
    expect(adviceOn(held, 'LeaveCutShort')!.commands).toEqual([BY_ROLL_OUT]);
  });

  it.each([2, 4])(
    'does not wait for voters when it adds a server to %i',
    replicas => {
      const app = COURSE.with(servers(replicas));
      const { patch, commands } = adviceOn(app, 'EvenServers')!;
      expect(patch!.yaml).toContain('/spec/template/');
      expect(commands).toEqual([
        `${PATCH} --type=json --patch-file=advice.yaml`,
      ]);
    },
  );

  it.each([
    ['a token', args(ACL)],
    [
      'a token, which the hook alone has',
      all(args(ACL), set => {
        const { exec: hook } = consulOf(set).lifecycle.preStop;
        hook.command = ['consul', 'leave', '-token-file=/token'];
      }),
    ],
    [
      'a token, and there is no hook',
      all(args(ACL, '-hcl=leave_on_terminate = true'), set => {
        delete consulOf(set).lifecycle;
      }),
    ],
    ['an https address', args(HTTPS)],
  ])('does not wait for voters if env lacks %s', (_, what) => {
    const { commands } = adviceOn(COURSE.with(what), 'LeaveCutShort')!;
    expect(commands).toEqual([BY_ROLL_OUT]);
  });

  it('does not wait for voters if every server reports that no cluster has formed', () => {
    const inputs = loadFixture('consul-bootstrap-expect-unmet');
    const commandsBy = (probes: typeof inputs.probes) =>
      advise({ ...inputs, probes }).items.find(
        it => it.reason === 'JoinsOtherNamespace',
      )!.commands;
    expect(commandsBy(inputs.probes)).toEqual([
      expect.stringMatching(/=advice\.yaml$/),
    ]);
    const [one] = inputs.probes;
    expect(commandsBy(new Map([one]))).toContain('all_vote');
  });

  it('waits for voters if env has the required token and address', () => {
    const app = COURSE.with(
      all(
        args(ACL, HTTPS),
        env(
          { name: 'CONSUL_HTTP_TOKEN_FILE', value: '/token' },
          { name: 'CONSUL_HTTP_ADDR', value: 'https://127.0.0.1:8501' },
        ),
      ),
    );
    const { commands } = adviceOn(app, 'LeaveCutShort')!;
    expect(commands).toContainEqual(expect.stringMatching(/until votes /));
  });

  it('explains that OnDelete requires deleting the pods', () => {
    const app = COURSE.with(set => {
      set.spec.updateStrategy = { type: 'OnDelete' };
    });
    expect(adviceOn(app, 'LeaveCutShort')!.remedy).toMatch(/OnDelete/);
  });

  it('contains no key, token or env value', () => {
    const canary = 'c4n4ry';
    const app = COURSE.with(
      all(
        args(ACL, `-encrypt=${canary}`),
        env(
          { name: 'CONSUL_HTTP_TOKEN', value: canary },
          { name: 'CONSUL_HTTP_ADDR', value: `https://${canary}` },
        ),
        join(`provider=aws access_key_id=${canary}`),
        probe('livenessProbe', exec('consul', 'kv', 'get', '-token', canary)),
        probe('startupProbe', exec('consul', 'operator', canary)),
      ),
    );
    const inputs = app.inputs();
    expect(JSON.stringify([inputs, advise(inputs)])).not.toMatch(canary);
    expect(adviceOn(app, 'LeaderProbeKillsSurvivors')).toBeDefined();
  });
});
