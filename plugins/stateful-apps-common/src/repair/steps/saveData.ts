import { RepairStep } from '../../model';
import { execCommand } from '../../shell/execIn';
import { quote } from '../../lib/shell';
import { RepairFacts } from '../facts/RepairFacts';
import { dataFile } from './fileName';

/** The copies by which everything can be tried again, whatever goes wrong later. @internal */
export function saveDataStep(facts: RepairFacts): RepairStep {
  const { context, survivors } = facts;
  const { set } = context;
  return {
    sentence: `Save the data of ${survivors
      .map(({ name }) => name)
      .join(' and ')} outside of the cluster.`,
    commands: survivors.flatMap(({ name, nodeId, pin }) => {
      const folder = quote(pin.dataPath);
      const file = dataFile(facts, name);
      const save = `tar -C ${folder} -czf - raft node-id`;
      // With a configured `node_id`, Consul writes no such file.
      const writeId = `cd ${folder} && { test -e node-id || printf %s ${quote(
        nodeId,
      )} > node-id; }`;
      return [
        `${execCommand(set, name, `sh -c ${quote(writeId)}`)} && ${execCommand(
          set,
          name,
          save,
        )} > ${file}`,
        `tar -tzf ${file} | grep node-id`,
      ];
    }),
    expects:
      'node-id for each of them. Keep the files until all is well again.',
    action: { type: 'save-data', servers: survivors.map(({ pin }) => pin) },
  };
}
