import {
  AppRef,
  RepairAction,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
} from '@stateful-apps/backstage-plugin-common';
import { appPath } from '../backend/appPath';
import { Run } from '../Run';
import { eventually, Final } from '../settle';
import { watchStatuses } from './watchStatuses';

const SECOND = 1000;

/** The API of one app's repairs, as a user calls it. */
export class RepairApiDriver {
  readonly #run: Run;
  readonly #path: string;
  readonly #checks = new Map<string, ReturnType<typeof watchStatuses>>();
  #approvedAt = 0;

  constructor(run: Run, ref: AppRef) {
    this.#run = run;
    this.#path = appPath(ref);
  }

  /** When the last approval was sent, by `performance.now()`. */
  get approvedAt(): number {
    return this.#approvedAt;
  }

  async plan(request: RepairRequest): Promise<RepairPlanView> {
    const query = Object.entries(request).map(([key, it]) => `${key}=${it}`);
    const api = await this.#run.api.forGuest();
    return (await api.get(
      `${this.#path}/repair-plan?${query.join('&')}`,
    )) as RepairPlanView;
  }

  /** Waits for a plan that has steps and passes its prechecks. */
  planned(request: RepairRequest, withinMs = 240 * SECOND) {
    return eventually(
      withinMs,
      async () => {
        const plan = await this.plan(request);
        const against = plan.guards.find(it => it.guard === plan.refusedBy);
        if (against) throw new Error(`${against.guard}: ${against.sentence}`);
        return plan;
      },
      SECOND,
    );
  }

  /** Waits until one of these prechecks fails, and returns its message. */
  refusal(request: RepairRequest, ...guards: string[]): Promise<string> {
    return eventually(
      120 * SECOND,
      async () => {
        const { refusedBy = 'nobody', ...plan } = await this.plan(request);
        const found = plan.guards.find(it => it.guard === refusedBy);
        const words = `${refusedBy}: ${found?.sentence}`;
        if (guards.includes(refusedBy) && plan.steps.length === 0) return words;
        throw new Error(`Refused by ${words}`);
      },
      SECOND,
    );
  }

  async approve(
    request: RepairRequest,
    {
      id: planId,
      expiresAt,
      risks,
    }: Pick<RepairPlanView, 'id' | 'expiresAt' | 'risks'>,
  ): Promise<RepairRun> {
    const api = await this.#run.api.forGuest();
    this.#approvedAt = performance.now();
    const run = (await api.post(`${this.#path}/repairs`, {
      request,
      planId,
      expiresAt,
      name: this.#path.split('/').pop(),
      acceptsLoss: true,
      acceptsStaleSurvivor: true,
      acceptsRisks: risks?.map(it => it.code),
      reason: 'Test on a real cluster.',
    })) as RepairRun;
    this.#checks.set(run.id, watchStatuses(api, run.ref));
    return run;
  }

  /** Waits for the plan and approves it. */
  begin(request: RepairRequest): Promise<RepairRun> {
    return eventually(60 * SECOND, async () =>
      this.approveRead(request, await this.planned(request)),
    );
  }

  /**
   * For {@link eventually}: retries only if the plan changed after it was read,
   * as the dialog asks a user to do.
   */
  approveRead(request: RepairRequest, plan: RepairPlanView) {
    return this.approve(request, plan).catch((error: Error) => {
      throw /has changed because/.test(error.message)
        ? error
        : new Final(error);
    });
  }

  /**
   * Asserts that an approval is refused with a matching message, and returns
   * it.
   */
  async denied(approval: Promise<RepairRun>, words: RegExp): Promise<string> {
    const said = await approval.then(
      ({ id }) => `It has begun: ${id}`,
      (error: Error) => error.message,
    );
    if (!words.test(said)) throw new Error(said);
    return said.slice(said.indexOf(' ') + 1, 400);
  }

  async list(): Promise<readonly RepairRun[]> {
    const api = await this.#run.api.forGuest();
    const { repairs } = (await api.get(`${this.#path}/repairs`)) as RepairsView;
    return repairs;
  }

  /** Waits until a step of this kind has begun. */
  begun(repair: RepairRun, type: RepairAction['type']): Promise<void> {
    const step = repair.plan.steps.findIndex(it => it.action?.type === type);
    return eventually(
      60 * SECOND,
      async () => {
        const { steps, why } = await this.#now(repair);
        if (!steps[step]?.startedAt) throw new Error(`No ${type} yet: ${why}`);
      },
      SECOND / 10,
    );
  }

  /** Waits for a repair to finish, and checks what the status said meanwhile. */
  async ended(repair: RepairRun): Promise<RepairRun> {
    const run = await eventually(
      600 * SECOND,
      async () => {
        const now = await this.#now(repair);
        if (now.state === 'running') throw new Error(`It runs: ${now.why}`);
        return now;
      },
      SECOND,
    );
    await this.#checks.get(run.id)?.(run);
    this.#checks.delete(run.id);
    return run;
  }

  /** Waits for a repair that must succeed. Returns how long each step took. */
  async done(repair: RepairRun): Promise<string> {
    const { state, why, plan, steps } = await this.ended(repair);
    if (state !== 'done') throw new Error(`${state}: ${why}`);
    const times = steps.map(({ startedAt, endedAt }, step) => {
      const ms = Date.parse(endedAt!) - Date.parse(startedAt!);
      return `${plan.steps[step].action?.type} ${Math.round(ms / SECOND)} s`;
    });
    return times.join(', ');
  }

  async #now({ id }: RepairRun): Promise<RepairRun> {
    const api = await this.#run.api.forGuest();
    return (await api.get(`${this.#path}/repairs/${id}`)) as RepairRun;
  }
}
