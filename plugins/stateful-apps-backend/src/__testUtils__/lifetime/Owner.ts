import {
  CreateAppRequest,
  GuardResult,
  LABEL_HELD,
  RepairRequest,
  RepairRisk,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { Ledger } from './Ledger';
import { LifetimeStage } from './LifetimeStage';
import { Incident, Interruption } from './pickStep';

const POLL_MS = 2_000;
/** Longer than any step's own limit. */
const RUN_MS = 25 * 60_000;
const PLAN_MS = 100_000;

const ordinalOf = (pod: string): number => Number(pod.split('-').pop());

/** Does to an app what its owner and its cluster do, and keeps the ledger in step. */
export class Owner {
  readonly ledger: Ledger;
  readonly runs: RepairRun[] = [];
  readonly log: string[] = [];
  readonly #isConsul: boolean;
  /** When each set of snapshots or replaced volumes was taken. */
  readonly #sets = new Map<string, number>();

  constructor(
    private readonly stage: LifetimeStage,
    private readonly request: CreateAppRequest,
  ) {
    this.#isConsul = request.options.kind === 'consul';
    this.ledger = new Ledger(stage, this.#isConsul);
  }

  tell(text: string): void {
    this.log.push(
      `${new Date(this.stage.now()).toISOString().slice(11, 19)} ${text}`,
    );
  }

  async cause(incident: Incident, runPath?: string): Promise<void> {
    const { stage, ledger } = this;
    const { act } = incident;
    if (act === 'cancel') await stage.api(`${runPath}/cancel`, {});
    if (act === 'backup') await stage.api('/backups?wait=true', {});
    if (act === 'restart-backend') await stage.restartBackend();
    if (act === 'recreate') {
      const { outcome, error } = await stage.api('/deletion', {
        deleteClaims: false,
        deleteData: true,
        deleteSecrets: false,
      });
      this.tell(`deletion: ${outcome ?? error.message}`);
      while (outcome === 'done' && (await stage.list('pods')).length > 0)
        await stage.pass(POLL_MS);
    }
    if (act === 'rerun' || act === 'recreate') {
      const { outcome, error, preflight } = await stage.api(
        '/../../../../create',
        this.request,
      );
      const refusal = preflight?.findings.find(
        (it: any) => it.level === 'refusal',
      );
      this.tell(`create: ${refusal?.sentence ?? outcome ?? error.message}`);
    }
    if (!('pods' in incident)) return;
    const pods = incident.pods.map(it => `${stage.ref.name}-${it}`);
    const claims = pods.map(it => `${this.#isConsul ? 'data' : 'html'}-${it}`);
    if (act === 'lose' || act === 'delete-pvc')
      await stage.remove('persistentvolumeclaims', claims);
    if (act === 'delete-pvc') return;
    // A deleted PVC goes with its pod. Consul has other copies, or must report the loss.
    for (const { metadata } of this.#isConsul
      ? []
      : await stage.list('persistentvolumeclaims'))
      if (claims.includes(metadata.name) && metadata.deletionTimestamp)
        ledger.discard([ordinalOf(metadata.name)]);
    if (act === 'delete-pod') {
      await stage.remove('pods', pods);
      return;
    }
    if (this.#isConsul)
      await Promise.all(
        incident.pods.map(it => stage.sh(it, 'kill -STOP $(pidof consul)')),
      );
    await stage.remove('pods', pods, this.#isConsul ? 0 : 1);
  }

  /** Runs an operation, or else what its refusal offers. Returns whether one ran. */
  async operate(asked: RepairRequest, during?: Interruption): Promise<boolean> {
    const { stage } = this;
    const request =
      asked.repair === 'restore' && asked.backup === 'latest'
        ? { ...asked, backup: (await stage.api('/backups')).items?.[0]?.id }
        : asked;
    for (const end = stage.now() + PLAN_MS; ; await stage.pass(2 * POLL_MS)) {
      const plan = await stage.api('/repair-plan', request);
      const failed: GuardResult[] =
        plan.guards?.filter((it: GuardResult) => it.outcome !== 'pass') ?? [];
      const run =
        plan.error || failed.length > 0
          ? plan
          : await stage.api('/repairs', {
              request,
              planId: plan.id,
              expiresAt: plan.expiresAt,
              name: stage.ref.name,
              reason: 'A lifetime test',
              acceptsLoss: true,
              acceptsStaleSurvivor: true,
              acceptsForeignBackup: true,
              acceptsRisks: plan.risks?.map((it: RepairRisk) => it.code),
            });
      if (run.state) {
        this.#account(await this.#follow(run, during));
        return true;
      }
      // Only Kubernetes knows when a pod counts as available again.
      const mayPass =
        plan.wait ||
        (!plan.error &&
          failed.every(
            it => it.outcome === 'unknown' || it.guard === 'DisruptionAllowed',
          ));
      if (mayPass && stage.now() < end) continue;
      this.tell(
        `${request.repair} refused: ${run.error?.message ?? failed.map(it => it.sentence).join(' ')}`,
      );
      const [next] = failed.flatMap(it => it.next ?? []);
      return next ? this.operate(next) : false;
    }
  }

  async #follow(
    approved: RepairRun,
    during?: Interruption,
  ): Promise<RepairRun> {
    const { stage } = this;
    const { plan, request, id } = approved;
    const path = `/repairs/${id}`;
    let run = approved;
    let at =
      typeof during?.at === 'number'
        ? during.at % plan.steps.length
        : plan.steps.findIndex(it => during && it.action?.type === during.at);
    // A restore states that it discards such writes.
    const isWritable = !/restore|snapshot|form-cluster|finish/.test(
      request.repair,
    );
    for (let poll = 1; run.state === 'running'; poll++) {
      if (at === 0 || run.steps[at]?.startedAt) {
        this.tell(
          `${during!.act} at step ${at + 1}: ${plan.steps[at].action?.type}`,
        );
        await this.cause(during!, path);
        at = -1;
      }
      assert(
        stage.now() < Date.parse(run.approvedAt) + RUN_MS,
        `Dead end: ${request.repair} does not end. ${run.why}`,
      );
      if (at < 0 && isWritable && poll % 8 === 0) await this.#writeAsClient();
      await stage.pass(at < 0 ? POLL_MS : 500);
      run = { ...run, ...(await stage.api(path)) };
    }
    this.tell(`${request.repair} ${run.state}: ${run.why}`);
    return run;
  }

  async #writeAsClient(): Promise<void> {
    const services = await this.stage.list('services');
    if (services.every(it => !it.spec.selector[LABEL_HELD]))
      await this.ledger.write(0);
  }

  #account(run: RepairRun): void {
    const { request, plan, approvedAt } = run;
    this.runs.push(run);
    if (plan.loss?.isPagesOnly)
      this.ledger.discard((plan.loss.replicas ?? []).map(ordinalOf));
    if (plan.backup)
      this.ledger.restore(Date.parse(plan.backup.createdAt), run);
    for (const { action } of plan.steps) {
      if (action?.type === 'take-snapshots')
        for (const { metadata } of action.manifests)
          this.#sets.set(metadata.name, Date.parse(approvedAt));
      if (action?.type !== 'swap-volumes' || !('snapshot' in request)) continue;
      const [, takenAt] = [...this.#sets].findLast(([name]) =>
        name.endsWith(request.snapshot),
      )!;
      for (const { kept } of action.swaps)
        this.#sets.set(kept, Date.parse(approvedAt));
      this.ledger.restore(
        takenAt,
        run,
        action.swaps.map(it => ordinalOf(it.pod)),
      );
    }
    if (
      request.repair === 'delete-claim' &&
      !this.#isConsul &&
      !request.claim.includes('-replaced-')
    )
      this.ledger.discard([ordinalOf(request.claim)]);
  }
}
