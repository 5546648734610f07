import {
  AppManifests,
  buildApp,
  CreateAppRequest,
  GuardResult,
  renderYaml,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { parseAllDocuments } from 'yaml';
import { ChangedApp } from '../change/ChangedApp';
import { compliant } from '../cluster/compliant';
import { manifest } from '../cluster/manifest';
import { untilHealthy } from '../create/directCreation';
import { commandsIn } from '../documented';
import { eventually } from '../settle';
import { shell } from '../shell';

export type Manifest = Record<string, any>;

export const RESUME = 'flux resume kustomization apps -n flux-system';

/** What a story expects of an operation, and how it follows the result. */
interface Expected {
  needsPause?: boolean;
  acceptsRisks?: string[];
  /** What the result must say to change in the source. */
  advice?: RegExp;
  /** Makes that change, from the groups of `advice`. */
  follow?(...groups: string[]): void;
  /** Runs beside the operation. */
  meanwhile?(): Promise<void>;
}

/** An app whose manifests Flux's engine applies. `source` stands for Git. */
export class SyncedApp {
  source: Manifest[] = [];
  /** Fails unless the app has its data. */
  checkData: () => Promise<void> = async () => {};

  /** How a result says to end a pause. */
  protected readonly resume: string = RESUME;

  constructor(
    readonly app: ChangedApp,
    private readonly program: string,
  ) {}

  get set(): Manifest {
    return this.source.find(it => it.kind === 'StatefulSet')!;
  }

  get pod(): Manifest {
    return this.set.spec.template.spec;
  }

  /** Renders an app, creates its Secrets as its notes say, and syncs it. */
  render(request: CreateAppRequest): Promise<void> {
    return this.renderManifests(buildApp(request));
  }

  async renderManifests(manifests: AppManifests): Promise<void> {
    const [objects, notes] = renderYaml(manifests);
    const secrets = commandsIn(notes.content.split('## Apply')[0]);
    await this.script(
      `keys=$(mktemp -d); trap 'rm -r "$keys"' EXIT; cd "$keys"\n${secrets}`,
    );
    await this.deploy(parseAllDocuments(objects.content).map(it => it.toJS()));
  }

  async deploy(objects: Manifest[]): Promise<void> {
    const { run, ref } = this.app;
    this.source = await compliant(run.kubectl, ref.namespace, objects);
    for (const it of this.source) it.metadata.namespace = ref.namespace;
    await this.rollOut();
  }

  async sync({ force = false } = {}): Promise<void> {
    const { code, stderr } = await shell(
      this.program,
      [`-config=${this.app.run.kubectl.kubeconfig}`, `-force=${force}`],
      { input: manifest(this.source) },
    );
    assert.equal(code, 0, stderr);
  }

  /** Syncs a change that may replace pods. */
  async rollOut(): Promise<void> {
    await this.sync();
    await this.settle();
  }

  async settle(): Promise<void> {
    const { app } = this;
    await eventually(480_000, () =>
      app.kubectl(
        'rollout',
        'status',
        `statefulset/${app.ref.name}`,
        '--timeout=20s',
      ),
    );
    await untilHealthy(app.run, app.ref);
    await eventually(60_000, this.checkData, 2_000);
  }

  /** Runs printed commands. `flux` has nothing to suspend, because only `sync` syncs. */
  script(commands: string): Promise<string> {
    return this.app.run.kubectl.script(`flux() { :; }\n${commands}`, 240_000);
  }

  /** The UIDs of the pods and PVCs, and what would replace them a moment later. */
  async identity(): Promise<unknown[]> {
    const { run, ref } = this.app;
    const objects = await run.kubectl.get(['-n', ref.namespace, 'pvc']);
    return [
      objects.map(({ metadata }) => [metadata.uid, metadata.deletionTimestamp]),
      await this.app.pods(),
      await this.app.field('.spec.template'),
      await this.app.field('.spec.replicas'),
    ];
  }

  /** Fails unless a forced sync replaces nothing, ends the pause, and can remove a field. */
  async syncsQuietly(): Promise<void> {
    const before = await this.identity();
    await this.sync({ force: true });
    assert.doesNotMatch(
      await this.app.field('.metadata.annotations'),
      /source-paused/,
    );
    // The plugin's own manifests have this label too, so its apply would keep it.
    const { labels } = this.set.metadata;
    const { app: name, ...others } = labels;
    this.set.metadata.labels = others;
    await this.sync();
    assert.equal(await this.app.field('.metadata.labels.app'), '');
    this.set.metadata.labels = labels;
    await this.sync();
    assert.equal(await this.app.field('.metadata.labels.app'), name);
    assert.deepEqual(await this.identity(), before);
    await eventually(60_000, this.checkData, 2_000);
  }

  /** Waits until the plan asks for a pause, and runs its command. */
  async pauseFor(request: RepairRequest): Promise<void> {
    const guard = await eventually(
      180_000,
      async () => {
        const { guards } = await this.app.plan(request);
        const found = guards.find(it => it.command?.includes('source-paused='));
        return found ?? assert.fail(JSON.stringify(guards));
      },
      2_000,
    );
    await this.pauseAs(guard);
  }

  protected async pauseAs({ command }: GuardResult): Promise<void> {
    await this.script(command!);
  }

  /** Runs an operation, follows its result, and syncs. Returns the result. */
  async operate(
    request: RepairRequest,
    {
      needsPause = false,
      acceptsRisks,
      advice,
      follow,
      meanwhile,
    }: Expected = {},
  ): Promise<string> {
    const { app } = this;
    if (needsPause) await this.pauseFor(request);
    const { id } = await eventually(
      240_000,
      () => app.approve(request, acceptsRisks),
      3_000,
    );
    const [{ state, why = '' }] = await Promise.all([
      app.ended(id),
      meanwhile?.(),
    ]);
    assert.equal(state, 'done', why);
    assert.equal(why.includes(this.resume), needsPause, why);
    if (advice) {
      const [, ...groups] = advice.exec(why) ?? assert.fail(why);
      follow?.(...groups);
    }
    const [, unconfirm] = /remove the confirmation: `(.+?)`/.exec(why) ?? [];
    if (unconfirm) await this.script(unconfirm);
    await this.syncsQuietly();
    return why;
  }

  /** `operate` as one step of the story. */
  step(request: RepairRequest, expected?: Expected): Promise<void> {
    return this.app.step(request.repair, () => this.operate(request, expected));
  }

  scale(replicas: number): Promise<void> {
    return this.step(
      { repair: 'scale', replicas },
      {
        needsPause: true,
        advice: /set the replica count to (\d+)/,
        follow: count => {
          this.set.spec.replicas = Number(count);
        },
      },
    );
  }

  /** Adds a CPU limit with `update`. The source then removes it, and one of its own fields. */
  async updateAndRemove(): Promise<void> {
    const resources = () => this.pod.containers[0].resources;
    await this.step(
      {
        repair: 'update',
        settings: {
          resources: { limits: { cpu: '2' }, requests: { cpu: '10m' } },
        },
      },
      {
        needsPause: true,
        advice: /apps, make the same change to resources/,
        follow: () => {
          for (const { resources: it } of [
            ...this.pod.containers,
            ...(this.pod.initContainers ?? []),
          ]) {
            it.limits.cpu = '2';
            it.requests.cpu = '10m';
          }
        },
      },
    );
    await this.app.step(
      'the source removes changed and unchanged fields',
      async () => {
        delete resources().limits.cpu;
        delete this.pod.affinity;
        await this.rollOut();
        assert.doesNotMatch(
          await this.app.field(
            '.spec.template.spec.containers[0].resources.limits',
          ),
          /cpu/,
        );
        assert.equal(await this.app.field('.spec.template.spec.affinity'), '');
      },
    );
  }
}
