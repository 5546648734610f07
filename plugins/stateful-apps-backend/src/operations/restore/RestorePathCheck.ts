import { BackupView, RepairPlan } from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import {
  planWithoutSteps,
  showPodsCommand,
} from '@stateful-apps/engine/operations';
import { once } from 'node:events';
import { digestSnapshot } from '../../consulBackups/archive/contents';
import { RestoreSource } from '../../consulBackups/types';
import { findLeader } from '../actions/backupSource';
import {
  checkRestorePath,
  NoResponseError,
  obstacleIn,
} from '../actions/restorePath';
import { currentServers } from '../actions/servers';

/** Allows for several commands on busy nodes. A silent server or a large backup holds up the plan no longer. */
const TIMEOUT_MS = 20_000;

/** The reading of a backup outlasts that limit, so that a later plan has the answer. */
const READ_MS = 10 * 60_000;

const NOT_CHECKED =
  "The servers' disk space, and whether they accept the token. The restore checks both before it changes anything.";

/** Asks in the plan of a whole restore what its run asks first. */
export class RestorePathCheck {
  /** An open dialog polls its plan, and a backup never changes. */
  #last?: { key: string; hasToken: Promise<boolean> };

  constructor(
    private readonly gateway: Pick<RepairGateway, 'run'>,
    private readonly source?: RestoreSource,
  ) {}

  async addTo(
    plan: RepairPlan,
    inputs: AppInputs,
    backup: BackupView,
  ): Promise<RepairPlan> {
    if (!plan.steps.some(it => it.action?.type === 'restore-backup'))
      return plan;
    try {
      await this.#check(plan, inputs, backup);
      return plan;
    } catch (error) {
      const sentence = obstacleIn(error, inputs);
      if (!sentence)
        return {
          ...plan,
          notChecked: [...(plan.notChecked ?? []), NOT_CHECKED],
        };
      const command = showPodsCommand(inputs.statefulSet);
      return {
        ...planWithoutSteps(inputs, [
          ...plan.guards,
          {
            guard: 'CanRestore',
            outcome: 'fail',
            sentence,
            evidence: [],
            command,
          },
        ]),
        backup: plan.backup,
      };
    }
  }

  async #check(
    plan: RepairPlan,
    inputs: AppInputs,
    backup: BackupView,
  ): Promise<void> {
    const receivers = currentServers({
      inputs: () => inputs,
      run: { ref: inputs.ref, plan },
    });
    const leader = findLeader(receivers, inputs);
    // The run waits for a leader, without which an empty server knows no token.
    if (!leader) throw new NoResponseError();
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const { bytes, stateBytes } = backup.snapshot;
    await checkRestorePath({ gateway: this.gateway, signal }, leader, {
      snapshotBytes: bytes + (stateBytes ?? 0),
      stateBytes,
      receivers,
      onTokenAssumed: () => {
        throw new NoResponseError();
      },
      snapshotHasToken: accessorId =>
        this.#hasToken(backup, accessorId, signal),
    });
  }

  async #hasToken(
    backup: BackupView,
    accessorId: string,
    signal: AbortSignal,
  ): Promise<boolean> {
    const key = `${backup.id} ${accessorId}`;
    if (!this.source) throw new NoResponseError();
    if (this.#last?.key !== key) {
      const bytes = this.source.repository.read(backup, {
        signal: AbortSignal.timeout(READ_MS),
      });
      const hasToken = digestSnapshot(bytes).then(
        ({ records }) => records.tokens.has(accessorId),
        () => {
          this.#last = undefined;
          // The run verifies the backup, and offers an older one if it is damaged.
          throw new NoResponseError();
        },
      );
      this.#last = { key, hasToken };
    }
    const timeout = signal.aborted ? Promise.resolve() : once(signal, 'abort');
    return Promise.race([
      this.#last.hasToken,
      timeout.then(() => Promise.reject(new NoResponseError())),
    ]);
  }
}
