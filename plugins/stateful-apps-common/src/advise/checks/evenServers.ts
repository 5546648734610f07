import { evidence } from '../../assess/checks/check';
import { AdviceCheck } from '../AdviceCheck';
import { formatServerCount } from '../countServers';
import { bootstrapExpectPatch } from '../expectOperations';
import { patchFields } from '../patch/patchSet';

/** An even number of servers costs a server and bears no more losses than one less. @internal */
export const evenServers: AdviceCheck = {
  reason: 'EvenServers',
  check(subject) {
    const { consul, set, name, voters: replicas, outside } = subject;
    if (!consul || set.replicas === 0 || replicas === 0 || replicas % 2 === 1)
      return undefined;
    const isWhole = outside.length === 0 && replicas === set.replicas;
    const wanted = replicas + 1;
    const canLose = replicas / 2 - 1;
    return {
      severity: 'medium',
      sentence: isWhole
        ? `${replicas} servers are an even number.`
        : `The cluster has ${replicas} voters, ${outside.length} of them outside this StatefulSet: an even number.`,
      risk: `${replicas} servers bear the loss of ${formatServerCount(
        canLose,
      )}, no more than ${
        replicas - 1
      } do, and one more can fail. Cut in two halves, neither has a quorum. ${wanted} bear the loss of ${
        canLose + 1
      }.`,
      remedy: `Run ${wanted} servers. There must be a node for each, where they are kept apart.`,
      evidence: [evidence(name, 'spec.replicas', set.replicas)],
      ...(isWhole && {
        patch: patchFields(subject, [
          { op: 'test', path: '/spec/replicas', value: replicas },
          { op: 'replace', path: '/spec/replicas', value: wanted },
          // One that is wrong has an advice of its own.
          ...(set.app.bootstrapExpect === replicas
            ? bootstrapExpectPatch(consul, wanted)
            : []),
        ]),
      }),
    };
  },
};
