import { evidence } from '../checks/check';
import { nextStep } from '../checks/nextStep.part';
import { serverContainer } from '../context/serverContainer';
import { EXPECTED_DURATIONS } from '../expectedTimes';
import { AppCheck } from './AppCheck';
import { isForming } from './isForming';

/**
 * Servers that wait for each other, to bootstrap a new cluster. Whatever
 * `isForming` says yes to has its verdict here, or others that leave it out
 * would let it pass for healthy.
 *
 * @internal
 */
export const checkForming: AppCheck = {
  modes: ['Forming'],
  check(item) {
    const { context, consul } = item;
    if (!consul || !isForming(item)) return undefined;
    const { name, replicas, app } = context.set;
    const expected = app.bootstrapExpect ?? replicas;
    const { length } = consul.views;
    const starts = context.slots.flatMap(
      slot => serverContainer(context, slot)?.startedAt ?? [],
    );
    return {
      state: 'healing',
      reason: 'Forming',
      sentence: `A new cluster is forming: ${length} of ${expected} servers answer${
        consul.empty ? ', none has data' : ''
      }.`,
      next: nextStep(
        `The servers elect a leader once all ${expected} have found each other.`,
        starts.sort().pop(),
        EXPECTED_DURATIONS.forming,
      ),
      evidence: [
        evidence(`StatefulSet/${name}`, 'spec.replicas', replicas),
        ...consul.views
          .slice(0, 3)
          .map(({ slot, probe }) =>
            evidence(
              `Consul/${slot.name}`,
              '/v1/status/peers',
              JSON.stringify(probe.peers ?? 'unknown'),
              probe.at,
            ),
          ),
      ],
    };
  },
};
