import { evidence } from '../../assess/checks/check';
import { AdviceCheck } from '../AdviceCheck';
import { describeRolloutEffect } from '../replicaHelpers';
import { patchTemplate } from '../patch/patchSet';

/** A probe that fails when there is no leader has the kubelet kill those that still have the data. @internal */
export const leaderProbe: AdviceCheck = {
  reason: 'LeaderProbeKillsSurvivors',
  check(subject) {
    const { consul, set, name } = subject;
    if (!consul || consul.leaderProbes.length === 0) return undefined;
    const probes = consul.leaderProbes;
    return {
      severity: 'high',
      sentence: `${probes
        .map(({ probe, asks }) => `The ${probe} asks ${asks}`)
        .join('. ')}, which fails when there is no leader.`,
      risk: 'When the quorum is lost, the kubelet kills the servers that still have the data, over and over. Without a volume the first time costs their data.',
      remedy: `Take the probe away: Consul ends by itself when it cannot go on. A readiness probe may ask for the leader, as it kills nothing. ${describeRolloutEffect(
        set,
      )}`,
      evidence: probes.map(({ container, probe, asks }) =>
        evidence(
          name,
          `spec.template.spec.containers['${container}'].${probe}`,
          asks,
        ),
      ),
      patch: patchTemplate(subject, {
        containers: [...new Set(probes.map(each => each.container))].map(
          container => ({
            name: container,
            ...Object.fromEntries(
              probes
                .filter(each => each.container === container)
                // In a patch, what is null is taken away.
                .map(({ probe }) => [probe, null]),
            ),
          }),
        ),
      }),
    };
  },
};
