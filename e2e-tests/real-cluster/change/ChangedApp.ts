import {
  AppRef,
  CreateAppRequest,
  CreateAppResult,
  parseConsulInput,
  parseNginxInput,
  PreflightReport,
  RepairPlanView,
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { appPath } from '../backend/appPath';
import { CLUSTER } from '../backend/settings';
import { RuleStates, setRules } from '../cluster/admissionRules';
import { applyCompliant, barePod, RESOURCES } from '../cluster/compliant';
import { createApp, post, untilHealthy } from '../create/directCreation';
import { watchStatuses } from '../repair/watchStatuses';
import { Run } from '../Run';
import { eventually } from '../settle';

/** Logs the seconds since boot, the key and the HTTP status of each write, and retries none. */
const writer = (service: string) => `i=0; while true; do i=$((i + 1))
status=$(curl -s -m 2 -o /dev/null -w '%{http_code}' -X PUT -d $i http://${service}:8500/v1/kv/w/${service}/$i)
read now rest </proc/uptime; echo "$now w/${service}/$i $status"; sleep 0.2; done`;

/** One app, by default named `app`, alone in its namespace, changed through the API and checked with kubectl. */
export class ChangedApp {
  readonly ref: AppRef;
  isReinstalled = false;
  #hasFailed = false;

  constructor(
    readonly run: Run,
    private readonly story: string,
    name = 'app',
  ) {
    this.ref = {
      cluster: CLUSTER,
      namespace: `${run.prefix}-${story}`,
      name,
    };
  }

  /** Each step builds on the previous ones, so none runs after a failure. */
  async step(name: string, test: () => Promise<string | void>): Promise<void> {
    this.#hasFailed ||= !(await this.run.report.check(
      `${this.story}: ${name}`,
      test,
    ));
  }

  consul(input: object = {}): CreateAppRequest {
    return parseConsulInput({
      ...this.ref,
      antiAffinity: { type: 'preferred' },
      resources: RESOURCES,
      tls: false,
      acls: false,
      ...input,
    });
  }

  nginx(input: object = {}): CreateAppRequest {
    return parseNginxInput({ ...this.ref, resources: RESOURCES, ...input });
  }

  kubectl(...args: string[]): Promise<string> {
    return this.run.kubectl.run(['--namespace', this.ref.namespace, ...args]);
  }

  rules(states: RuleStates): Promise<void> {
    return setRules(this.run.kubectl, this.ref.namespace, states);
  }

  sh(ordinal: number, script: string): Promise<string> {
    // The Consul CLI starts slowly while several clusters share the host.
    const exec = [
      '-n',
      this.ref.namespace,
      'exec',
      `${this.ref.name}-${ordinal}`,
      '--',
      'sh',
      '-c',
      script,
    ];
    return this.run.kubectl
      .run(exec, { timeoutMs: 120_000 })
      .then(text => text.trim());
  }

  /** A field of the StatefulSet. */
  field(path: string): Promise<string> {
    return this.kubectl(
      'get',
      `statefulset/${this.ref.name}`,
      `-o=jsonpath={${path}}`,
    );
  }

  /** A field of each pod. */
  async pods(path = '.metadata.uid'): Promise<string[]> {
    return (
      await this.kubectl(
        'get',
        'pods',
        `-l=app=${this.ref.name}`,
        `-o=jsonpath={.items[*]${path}}`,
      )
    ).split(' ');
  }

  /** Creates or reruns, and waits for the rollout. */
  async create(request: CreateAppRequest): Promise<CreateAppResult> {
    const { options } = request;
    if (options.kind === 'consul' && !options.readinessProbe)
      await this.rules({ probes: 'off' });
    const result = await createApp(this.run, request);
    await eventually(480_000, () =>
      this.kubectl(
        'rollout',
        'status',
        `statefulset/${this.ref.name}`,
        '--timeout=20s',
      ),
    );
    await untilHealthy(this.run, this.ref);
    return result;
  }

  /** The findings of one level, as text. */
  async findings(
    request: CreateAppRequest,
    level: 'warning' | 'refusal',
  ): Promise<string> {
    const { findings } = await post<PreflightReport>(
      this.run,
      'create/preflight',
      request,
    );
    return findings
      .filter(it => it.level === level)
      .map(it => `${it.sentence} ${it.next}`)
      .join('\n');
  }

  post<T>(path: string, body: object): Promise<T> {
    return post(
      this.run,
      `apps/${CLUSTER}/${this.ref.namespace}/${this.ref.name}/${path}`,
      body,
    );
  }

  plan(request: RepairRequest): Promise<RepairPlanView> {
    return this.post('repair-plan', request);
  }

  async refusal(request: RepairRequest): Promise<string> {
    const { guards, refusedBy } = await this.plan(request);
    return guards.find(it => it.guard === refusedBy)?.sentence ?? '';
  }

  /** Waits until this precheck refuses with this quote, and tries to approve anyway. Returns the refusal. */
  async refused(
    request: RepairRequest,
    guard: string,
    quote: string,
  ): Promise<string> {
    const refusal = await eventually(
      90_000,
      async () => {
        const { guards, refusedBy } = await this.plan(request);
        const { sentence = '' } = guards.find(it => it.guard === guard) ?? {};
        assert(
          refusedBy === guard && sentence.includes(quote),
          JSON.stringify(guards),
        );
        return sentence;
      },
      3_000,
    );
    await this.changesNothing(() =>
      assert.rejects(this.approve(request), new RegExp(quote)),
    );
    return refusal;
  }

  /** @param acceptsRisks - Default: all risks of the plan. */
  async approve(
    request: RepairRequest,
    acceptsRisks?: string[],
  ): Promise<RepairRun> {
    const plan = await this.plan(request);
    return this.post('repairs', {
      request,
      planId: plan.id,
      expiresAt: plan.expiresAt,
      name: this.ref.name,
      acceptsLoss: true,
      acceptsStaleSurvivor: true,
      // An app without an owner does not inherit the backups of its predecessor.
      acceptsForeignBackup: this.isReinstalled,
      acceptsRisks: acceptsRisks ?? plan.risks?.map(it => it.code),
      reason: 'A test of changes',
    });
  }

  async ended(id: string): Promise<RepairRun> {
    const api = await this.run.api.forGuest();
    return eventually(
      720_000,
      async () => {
        const run = (await api.get(
          `${appPath(this.ref)}/repairs/${id}`,
        )) as RepairRun;
        assert.notEqual(run.state, 'running', run.why);
        return run;
      },
      3_000,
    );
  }

  /** Approves an operation once its prechecks pass, and returns its last words. */
  async operate(
    request: RepairRequest,
    expected: RepairRun['state'] = 'done',
    acceptsRisks?: string[],
  ): Promise<string> {
    const { id } = await eventually(
      240_000,
      () => this.approve(request, acceptsRisks),
      5_000,
    );
    const checkStatuses = watchStatuses(
      await this.run.api.forGuest(),
      this.ref,
    );
    const ended = await this.ended(id);
    const { state, why, steps } = ended;
    assert.equal(state, expected, why);
    await checkStatuses(ended);
    assert(
      steps.every(it => it.outcome !== 'unfinished'),
      why,
    );
    return (state === 'done' ? steps.at(-1)?.notes.at(-1)?.text : why) ?? '';
  }

  async keepsPods(change: () => Promise<unknown>): Promise<void> {
    const before = await this.pods();
    await change();
    assert.deepEqual(await this.pods(), before);
  }

  /** Fails if the StatefulSet, a pod or a PVC is added, changed or deleted. */
  async changesNothing(attempt: () => Promise<unknown>): Promise<void> {
    const objects = async () =>
      (
        await this.run.kubectl.get([
          '-n',
          this.ref.namespace,
          'statefulsets,pods,pvc',
        ])
      ).map(({ metadata, spec }) => [
        metadata.uid,
        metadata.deletionTimestamp,
        spec,
      ]);
    const before = await objects();
    await attempt();
    assert.deepEqual(await objects(), before);
  }

  /** Fails if Consul loses a write that it acknowledged during the change. */
  async underWrites(
    change: () => Promise<unknown>,
    service = 'app',
  ): Promise<string> {
    const [pod, prefix] = [`writer-${service}`, `w/${service}/`];
    await this.sh(0, `consul kv delete -recurse ${prefix}`);
    await applyCompliant(this.run.kubectl, this.ref.namespace, [
      barePod(pod, {
        image: 'curlimages/curl',
        command: ['sh', '-c', writer(service)],
      }),
    ]);
    await this.kubectl('wait', '--for=condition=Ready', `pod/${pod}`);
    await change();
    const lines = (await this.kubectl('logs', pod))
      .trim()
      .split('\n')
      .map(line => line.split(' '));
    await this.kubectl('delete', `pod/${pod}`, '--now');
    const written = lines.filter(([, , status]) => status === '200');
    // A server reaches a replaced leader only once gossip has its new address.
    const keys = await eventually(
      90_000,
      () => this.sh(0, `consul kv get -keys ${prefix}`),
      3_000,
    );
    const stored = new Set(keys.split('\n'));
    assert(written.length > 0);
    assert.deepEqual(
      written.filter(([, key]) => !stored.has(key)),
      [],
    );
    const times = [...written, lines.at(-1)!].map(([at]) => Number(at));
    const gap = Math.max(
      ...times.slice(1).map((at, index) => at - times[index]),
    );
    return `${written.length} of ${lines.length} writes acknowledged and kept, at most ${gap.toFixed(1)} s apart`;
  }
}
