import { BackupDriver } from '../../__testUtils__/BackupDriver';

export interface Step {
  type:
    | 'write'
    | 'back-up'
    | 'lose'
    | 'restore'
    | 'offer'
    | 'upload'
    | 'undo'
    | 'accept'
    | 'restart'
    | 'fail-lists'
    | 'repair';
  /** Selects a backup, counted from the oldest. */
  position: number;
}

/** Plays losses and restores on the practice cluster, and knows which data Consul and each backup hold. */
export class LossStory {
  /** The broken invariants, each with the steps before it. */
  readonly faults = new Set<string>();
  readonly #played: string[] = [];
  /** Each cluster's data is named by the number of losses before it. */
  #present = 0;
  #expected = 0;
  #losses = 0;
  /** By backup ID, oldest first. `lacks` is the expected data, if that was missing. */
  readonly #held = new Map<string, { data: number; lacks?: number }>();
  #safetyBackup?: string;

  private constructor(
    readonly stage: BackupDriver,
    private readonly hasId: boolean,
  ) {}

  /** Starts with one backup of the first data. */
  static async start({ hasId }: { hasId: boolean }): Promise<LossStory> {
    const stage = await BackupDriver.start({
      prepare: ({ world: { runtime } }) => {
        const proxy = runtime.proxy.bind(runtime);
        runtime.proxy = async (namespace, pod, request) => {
          const answer = await proxy(namespace, pod, request);
          const isHidden = !hasId && request.path.includes('/connect/ca/roots');
          return isHidden ? { ...answer, status: 404 } : answer;
        };
      },
    });
    const story = new LossStory(stage, hasId);
    // A longer log than any new cluster's shows a loss without a cluster ID.
    for (let i = 0; i < 30; i++) await stage.put(`key-${i}`, 'data');
    await story.play({ type: 'back-up', position: 0 });
    return story;
  }

  async play({ type, position }: Step): Promise<void> {
    const { stage } = this;
    const ids = [...this.#held.keys()];
    const steps: Record<Step['type'], () => Promise<unknown>> = {
      write: () => stage.put(`written-${this.#played.length}`, 'data'),
      'back-up': () => stage.backUp(),
      lose: () => this.#lose(),
      restore: () => this.#restore(ids.at(position % ids.length)),
      offer: async () => this.#restore((await stage.list()).recovery?.backupId),
      undo: () => this.#restore(this.#safetyBackup),
      upload: async () => {
        const { body } = await stage.during(
          stage.world.runtime.proxy('course', `${stage.set}-0`, {
            method: 'GET',
            path: '/v1/snapshot',
            port: 8500,
            scheme: 'http',
            headers: {},
            body: Buffer.alloc(0),
          }),
        );
        await stage.api('/backups/upload', Buffer.from(body));
      },
      accept: async () => {
        const { loss } = (await stage.api('')).body;
        if (!loss) return;
        await stage.api('/accepted-losses', { at: loss.at });
        this.#expected = this.#present;
      },
      repair: async () => {
        await stage.killPods(1, 2);
        await this.#awaitBackup(
          (await stage.repair({ repair: 'quorum' })).endedAt,
        );
      },
      'fail-lists': async () => {
        const { faults } = stage.cluster;
        const end = faults.onRequests({
          matches: { verb: 'list' },
          status: 503,
        });
        faults.forgetHistory();
        faults.dropConnections();
        await stage.pass(15_000, 500);
        await this.#check();
        end();
        await stage.pass(45_000, 500);
      },
      restart: async () => {
        await stage.backends[0].stop();
        await stage.addBackend();
      },
    };
    this.#played.push(`${type}:${position}`);
    await steps[type]();
    await stage.pass(15_000, 500);
    await this.#check();
  }

  async #lose(): Promise<void> {
    await this.stage.killPods(0, 1, 2);
    this.#present = ++this.#losses;
    await this.stage.pass(30_000, 500);
    await this.stage.verdict('RecreatedEmpty');
  }

  async #restore(backup: string | undefined): Promise<void> {
    if (!backup) return;
    const run = await this.stage.repair({ repair: 'restore', backup });
    if (run.state !== 'done') throw new Error(run.why);
    this.#safetyBackup = run.safetyBackup;
    this.#noteBackup(run.safetyBackup);
    const { data, lacks } = this.#held.get(backup)!;
    const wasWhole = this.#present === this.#expected;
    // An approved restore sets the expected data, unless it undoes the recovery of that data.
    if (wasWhole && lacks !== this.#expected) this.#expected = data;
    this.#present = data;
    await this.#awaitBackup(run.endedAt);
    if (data !== this.#expected && /restored and verified/.test(run.why))
      this.#fault('A restore without the lost data reads as a success');
  }

  /** Each run is followed by a backup, which must not slip into the next step. */
  async #awaitBackup(endedAt: string): Promise<void> {
    await this.stage.until(async () =>
      (await this.stage.list()).items.some(
        it => it.trigger === 'after-repair' && it.createdAt >= endedAt,
      ),
    );
  }

  #noteBackup(id: string, isUpload = false): void {
    const data = this.#present;
    // Without a cluster ID, nothing shows which data an upload has.
    const isPlaced = this.hasId || !isUpload;
    const lacks =
      isPlaced && data !== this.#expected ? this.#expected : undefined;
    if (!this.#held.has(id)) this.#held.set(id, { data, lacks });
  }

  #fault(text: string): void {
    this.faults.add(`${text}, after ${this.#played.join(' ')}`);
  }

  async #check(): Promise<void> {
    const { items, recovery } = await this.stage.list();
    const { verdict, protection } = (await this.stage.api('')).body;
    for (const { id, trigger } of items.toReversed())
      this.#noteBackup(id, trigger === 'upload');
    const isMissing = this.#present !== this.#expected;
    // Only Consul without a cluster ID leaves anything in doubt.
    const isDoubt = (text: string): boolean =>
      !this.hasId && /unknown whether/.test(text);
    const offered = recovery && this.#held.get(recovery.backupId)!.data;
    if (recovery && offered !== this.#expected && !isDoubt(recovery.message))
      this.#fault('The offered backup lacks the lost data');
    if (isMissing && verdict.reason === 'Healthy')
      this.#fault('Missing data reads Healthy');
    if (isMissing && protection?.state === 'protected')
      this.#fault('Missing data reads Protected');
    if (/repair’s copy/.test(verdict.next?.sentence))
      this.#fault('An older copy is preferred to a backup');
    const saysLost = verdict.reason === 'RecreatedEmpty';
    if (!isMissing && saysLost && !isDoubt(verdict.sentence))
      this.#fault('Present data reads as lost');
    for (const { id, isDuringLoss } of items) {
      if (this.#held.get(id)!.lacks !== undefined && !isDuringLoss)
        this.#fault('A backup without the lost data has no mark');
    }
  }
}
