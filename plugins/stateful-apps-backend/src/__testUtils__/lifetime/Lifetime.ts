import {
  ANNOTATION_ACCEPTED_LOSS,
  AppView,
  RepairRequest,
  wholeView,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { findLeftovers } from './findLeftovers';
import { LifetimeStage, requestOf, Shape, SHAPES } from './LifetimeStage';
import { Owner } from './Owner';
import { Interruption, pickStep, Step } from './pickStep';

const POLL_MS = 3_000;
/** How long an app may stay unhealthy while nothing can be done for it. */
const PATIENCE_MS = 6 * 60_000;
const MAX_BUTTONS = 6;

/**
 * One thing after another happens to an app, and after each its owner follows only
 * what the product offers. A lost write, a false status, a dead end or a leftover fails.
 */
export class Lifetime {
  readonly owner: Owner;
  readonly #steps: Step[] = [];
  #draws = 0;
  #buttons = 0;
  #view!: AppView;

  constructor(
    private readonly stage: LifetimeStage,
    private readonly shape: Shape,
    private readonly seed = 0,
    private readonly pick = pickStep,
  ) {
    this.owner = new Owner(stage, requestOf(shape, stage));
  }

  get summary(): string {
    const { runs, ledger } = this.owner;
    return `${this.#steps.length} steps, ${runs.length} runs, ${this.#buttons} buttons, ${ledger.writes} writes`;
  }

  /** Creates the app, and backs up a Consul. */
  async start(): Promise<this> {
    await this.#reporting(async () => {
      await this.owner.cause({ act: 'rerun' });
      await this.#settle();
      if (this.shape !== 'nginx') await this.owner.cause({ act: 'backup' });
    });
    return this;
  }

  /** Default: a step that the seed picks. */
  play(
    step = this.pick(() => this.#random(), this.#view, this.stage.storageClass),
  ): Promise<void> {
    const { during, ...what } = step;
    this.#steps.push(step);
    this.owner.tell(JSON.stringify(step));
    return this.#reporting(async () => {
      if ('act' in what) await this.owner.cause(what);
      else await this.owner.operate(what, during);
      await this.#settle('act' in what ? during : undefined);
    });
  }

  #random(): number {
    return (
      createHash('sha256')
        .update(`${this.seed}/${this.#draws++}`)
        .digest()
        .readUInt32BE() /
      2 ** 32
    );
  }

  /** Timing can change a seed's path, so the steps are printed too. */
  async #reporting(task: () => Promise<void>): Promise<void> {
    try {
      await task();
    } catch (cause) {
      const replay = `LIFETIME_SEEDS=${this.seed} LIFETIME_STEPS='${JSON.stringify(this.#steps)}'`;
      throw new Error(
        [
          `${this.shape}: ${(cause as Error).message}`,
          replay,
          ...this.owner.log.slice(-25),
        ].join('\n'),
      );
    }
  }

  async #settle(during?: Interruption): Promise<void> {
    await this.#recover(during);
    // A status lags behind a fault for a few seconds.
    if (await this.#findFault()) {
      await this.stage.pass(3 * POLL_MS);
      await this.#recover();
      const fault = await this.#findFault();
      assert(!fault, fault);
    }
  }

  async #findFault(): Promise<string | undefined> {
    const { ledger } = this.owner;
    for (let ordinal = 0; ordinal < this.#view.set.replicas; ordinal++) {
      const missing = await ledger.missing(ordinal);
      if (missing?.length)
        return `Lost writes: replica ${ordinal} lacks ${missing}.`;
      if (!missing || !(await ledger.write(ordinal)))
        return `False status: replica ${ordinal} cannot read or write.`;
    }
    const left = await findLeftovers(this.stage, this.#view);
    return left.length > 0 ? `Left behind: ${left}.` : undefined;
  }

  async #recover(during?: Interruption): Promise<void> {
    const { stage, owner } = this;
    let [calm, presses, said, activeAt] = [0, 0, '', stage.now()];
    while (calm < 2) {
      await stage.pass(POLL_MS);
      const sent = await stage.api('');
      const { state, reason, sentence, next } = sent.verdict ?? {};
      if (reason !== said) owner.tell(`${reason}: ${sentence}`);
      said = reason;
      calm = state === 'healthy' ? calm + 1 : 0;
      if (calm > 0) this.#view = wholeView(sent);
      assert(
        calm > 0 || stage.now() < activeAt + PATIENCE_MS,
        `Dead end: ${reason}. ${sentence} ${next?.sentence}`,
      );
      if (state !== 'needs-person' || presses === MAX_BUTTONS) continue;
      if (reason === 'VolumeLost' && !next?.requests) await this.#acceptLoss();
      const offers: RepairRequest[] =
        next?.requests ??
        (reason === 'RecreatedEmpty' ? await this.#afterLoss() : []);
      for (const offer of this.seed % 2 === 0 ? offers : offers.toReversed()) {
        if (!(await owner.operate(offer, presses === 0 ? during : undefined)))
          continue;
        presses++;
        this.#buttons++;
        activeAt = stage.now();
        break;
      }
    }
  }

  /** The page offers the backup from before the loss. Without one, the status prints this annotation. */
  async #afterLoss(): Promise<RepairRequest[]> {
    const { recovery, error } = await this.stage.api('/backups');
    if (error) return [];
    if (recovery?.backupId)
      return [{ repair: 'restore', backup: recovery.backupId }];
    this.owner.ledger.discard();
    await this.#acceptLoss();
    return [];
  }

  async #acceptLoss(): Promise<void> {
    this.owner.tell('The loss is accepted.');
    await this.stage.annotate(
      ANNOTATION_ACCEPTED_LOSS,
      new Date(this.stage.now()).toISOString(),
    );
  }
}

/** The seeds of `LIFETIME_SEEDS`, such as `3,10-19`. A seed also picks the shape. */
export function seedsToPlay(defaults: string): Array<[number, Shape]> {
  return (process.env.LIFETIME_SEEDS ?? defaults).split(',').flatMap(range => {
    const [first, last = first] = range.split('-').map(Number);
    return Array.from(
      { length: last - first + 1 },
      (_, index): [number, Shape] => [
        first + index,
        SHAPES[(first + index) % SHAPES.length],
      ],
    );
  });
}

/** The steps of `LIFETIME_STEPS`, which a failure prints. */
export function stepsToReplay(): Step[] | undefined {
  return JSON.parse(process.env.LIFETIME_STEPS ?? 'null') ?? undefined;
}
