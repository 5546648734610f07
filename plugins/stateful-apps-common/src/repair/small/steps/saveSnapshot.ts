import { RepairStep } from '../../../model';
import { execCommand } from '../../../shell/execIn';
import { quote } from '../../../lib/shell';
import { Survivor } from '../../consul/facts/RepairFacts';
import { snapshotFile } from '../../steps/fileName';
import { OperationCase } from '../SmallCase';

const IN_POD = '/tmp/consul.snap';

/** Saves all that the servers have before one of them gives it up. @internal */
export function saveSnapshotStep(
  subject: OperationCase,
  { name, pin }: Survivor,
): RepairStep {
  const { set } = subject.context;
  const file = snapshotFile(subject);
  const save = `consul snapshot save ${IN_POD} >&2 && cat ${IN_POD} && rm ${IN_POD}`;
  const token = set.app.consul?.acl
    ? ` It takes a management token; the plugin copies the data of ${name} instead.`
    : '';
  return {
    sentence: `Save a snapshot of all data outside of the cluster.${token}`,
    commands: [
      `${execCommand(set, name, `sh -c ${quote(save)}`)} > ${file}`,
      `tar -tzf ${file} | grep state.bin`,
    ],
    expects: 'state.bin. Keep the file until all is well again.',
    action: { type: 'save-snapshot', server: pin },
  };
}
