import {
  AdviceView,
  AppRef,
  AppView,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { Api } from '../backend/Api';
import { appPath } from '../backend/appPath';
import { CLUSTER } from '../backend/settings';
import { compliant } from '../cluster/compliant';
import { manifest } from '../cluster/manifest';
import { EXPANDABLE } from '../cluster/prerequisites';
import { Run } from '../Run';
import { eventually } from '../settle';

/** The backend as an app's owner reaches it. */
export interface OwnersBackend {
  api: Api;
  pid(): number;
  /** Kills the process, and starts another on the same database. */
  crash(): Promise<void>;
  /** Kills the process, runs `meanwhile`, and starts another that knows the cluster only by this name. */
  reconnectAs(cluster: string, meanwhile: () => Promise<void>): Promise<void>;
  /** Replaces a text in the stored plans. */
  editPlans(from: string, to: string): Promise<void>;
}

/** One app, alone in its namespace, that its owner restores through the API. */
export class OwnedApp {
  readonly ref: AppRef;
  #hasFailed = false;

  constructor(
    readonly run: Run,
    readonly backend: OwnersBackend,
    private readonly story: string,
    namespace = `${run.prefix}-${story}`,
  ) {
    this.ref = { cluster: CLUSTER, namespace, name: 'db' };
  }

  /** Each step builds on the previous ones, so none runs after a failure. */
  async step(name: string, test: () => Promise<string | void>): Promise<void> {
    this.#hasFailed ||= !(await this.run.report.check(
      `${this.story}: ${name}`,
      test,
    ));
  }

  async kubectl(...args: string[]): Promise<string> {
    return (
      await this.run.kubectl.run(['-n', this.ref.namespace, ...args], {
        timeoutMs: 180_000,
      })
    ).trim();
  }

  /** Applies a manifest server-side, as Helm 4 and GitOps tools do. */
  async apply(
    objects: Array<Record<string, any>>,
    owner = 'guests',
  ): Promise<void> {
    for (const { kind, metadata, spec } of objects) {
      for (const claim of spec?.volumeClaimTemplates ?? [{ spec }]) {
        if (claim.spec?.storageClassName === EXPANDABLE)
          claim.spec.storageClassName = this.run.storage.storageClass;
      }
      if (kind !== 'StatefulSet') continue;
      metadata.annotations = { 'stateful-apps.io/expected-owner': owner };
      this.ref.name = metadata.name;
    }
    await this.run.kubectl.run(
      ['-n', this.ref.namespace, 'apply', '--server-side', '-f', '-'],
      {
        input: manifest(
          await compliant(this.run.kubectl, this.ref.namespace, objects),
        ),
      },
    );
  }

  ready(): Promise<string> {
    return eventually(300_000, () =>
      this.kubectl(
        'rollout',
        'status',
        `statefulset/${this.ref.name}`,
        '--timeout=60s',
      ),
    );
  }

  async workers(): Promise<string[]> {
    return (
      await this.kubectl(
        'get',
        'nodes',
        '-l=!node-role.kubernetes.io/control-plane',
        '-o=jsonpath={.items[*].metadata.name}',
      )
    ).split(' ');
  }

  view(): Promise<AppView> {
    return this.backend.api.app(this.ref);
  }

  /** The first button of a recommendation, once it appears. */
  recommended(reason: string): Promise<RepairRequest> {
    return eventually(
      90_000,
      async () => {
        const { items } = (await this.backend.api.get(
          `${appPath(this.ref)}/advice`,
        )) as AdviceView;
        return (
          items.find(it => it.reason === reason)?.requests?.[0] ??
          assert.fail(`${reason} offers nothing.`)
        );
      },
      2_000,
    );
  }

  async plan(request: RepairRequest): Promise<RepairPlanView> {
    return (await this.backend.api.post(
      `${appPath(this.ref)}/repair-plan`,
      request,
    )) as RepairPlanView;
  }

  async approve(request: RepairRequest, more: object = {}): Promise<string> {
    const { id: planId, expiresAt, risks = [] } = await this.plan(request);
    const run = await this.backend.api.post(`${appPath(this.ref)}/repairs`, {
      request,
      planId,
      expiresAt,
      name: this.ref.name,
      acceptsLoss: true,
      acceptsRisks: risks.map(it => it.code),
      reason: 'A test of disasters',
      ...more,
    });
    return (run as RepairRun).id;
  }

  start(request: RepairRequest): Promise<string> {
    return eventually(
      120_000,
      () =>
        this.approve(request).catch(async error => {
          // On a busy host, an approval can time out and still arrive.
          const { repairs } = (await this.backend.api.get(
            `${appPath(this.ref)}/repairs`,
          )) as RepairsView;
          if (repairs[0]?.state === 'running') return repairs[0].id;
          throw error;
        }),
      3_000,
    );
  }

  /** Waits until the step with this index has started or, without one, until the run has ended. */
  reached(id: string, step?: number): Promise<RepairRun> {
    return eventually(
      720_000,
      async () => {
        const run = (await this.backend.api.get(
          `${appPath(this.ref)}/repairs/${id}`,
        )) as RepairRun;
        assert(
          run.state !== 'running' || run.steps[step ?? -1]?.startedAt,
          run.why ?? run.steps.flatMap(it => it.notes).at(-1)?.text,
        );
        return run;
      },
      step === undefined ? 3_000 : 500,
    );
  }

  /** Runs an operation to its end, and returns its notes. */
  async operate(request: RepairRequest): Promise<string> {
    const { state, why, steps } = await this.reached(await this.start(request));
    assert.equal(state, 'done', why);
    await this.assertNoTrace();
    return steps.flatMap(it => it.notes.map(({ text }) => text)).join(' ');
  }

  /** No staging pod or PVC, finalizer, reservation or changed reclaim policy is left. */
  assertNoTrace(): Promise<void> {
    const { namespace } = this.ref;
    return eventually(
      60_000,
      async () => {
        const objects = await this.run.kubectl.get([
          '-n',
          namespace,
          'pods,pvc,pv',
        ]);
        const traces = objects.filter(({ kind, metadata, spec, status }) =>
          kind === 'PersistentVolume'
            ? spec.claimRef?.namespace === namespace &&
              `${status.phase} ${spec.persistentVolumeReclaimPolicy}` !==
                'Bound Delete'
            : /-staged-|stateful-apps.io\/restore/.test(
                JSON.stringify(metadata),
              ),
        );
        assert.deepEqual(
          traces.map(it => it.metadata.name),
          [],
        );
      },
      2_000,
    );
  }
}
