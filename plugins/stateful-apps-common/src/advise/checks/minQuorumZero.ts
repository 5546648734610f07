import { evidence } from '../../assess/checks/check';
import { execCommand } from '../../shell/execIn';
import { AdviceCheck } from '../AdviceCheck';
import { describeRolloutEffect } from '../replicaHelpers';
import { addArgument } from '../patch';
import { patchFields } from '../patch/patchSet';

/** With two servers there is no dead one that autopilot could remove without losing the quorum. */
const FEWEST = 3;

/** Autopilot that may shrink the cluster below a quorum of what it is to be. @internal */
export const minQuorumZero: AdviceCheck = {
  reason: 'MinQuorumZero',
  check(subject) {
    const { consul, set, name, voters } = subject;
    if (!consul || set.replicas === 0 || voters < FEWEST) return undefined;
    if ((consul.minQuorum ?? 0) > 0) return undefined;
    if (consul.minQuorum === undefined && consul.unread.length > 0) {
      return {
        notChecked: `Not known what autopilot's min_quorum is: ${consul.unread.join(
          ', ',
        )} may set it and is not read.`,
      };
    }
    const wanted = Math.floor(voters / 2) + 1;
    // A second autopilot block beside one that says 0 would leave it to their order.
    const operations =
      consul.minQuorum === undefined
        ? addArgument(consul, `-hcl=autopilot { min_quorum = ${wanted} }`)
        : [];
    return {
      severity: 'low',
      sentence: `Servers are started with autopilot's min_quorum 0${
        consul.minQuorum === undefined ? ', which is Consul’s default' : ''
      }.`,
      risk: `Autopilot removes dead servers one after another and the quorum shrinks with them: a cluster of ${voters} may go on with a single one, which then alone has what is written.`,
      remedy: `Have it keep ${wanted}. A cluster that has formed keeps the value that it has: set it there with consul operator autopilot set-config -min-quorum=${wanted}, if that has not been done; the manifest does not show it. ${describeRolloutEffect(
        set,
      )}`,
      evidence: [
        evidence(
          name,
          'autopilot.min_quorum',
          consul.minQuorum ?? 'not set (default 0)',
        ),
        evidence(name, 'spec.replicas', set.replicas),
      ],
      ...(operations.length > 0 && {
        patch: patchFields(subject, operations),
      }),
      commands: [
        execCommand(
          set,
          `${set.name}-${set.startOrdinal}`,
          `consul operator autopilot set-config -min-quorum=${wanted}`,
        ),
      ],
    };
  },
};
