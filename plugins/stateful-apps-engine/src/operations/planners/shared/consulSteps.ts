import {
  execCommand,
  quote,
  RepairStep,
  serverRequestCommand,
} from '../../../common';
import { RepairFacts } from '../../facts/RepairFacts';
import { usesAcls } from '../../steps/aclPermissions';
import { consulCli, dataFile } from './consulCommands';

export function awaitLeaderStep(
  { context: { set } }: Pick<RepairFacts, 'context'>,
  pod: string,
  expects: string,
  sentence = 'Wait for a leader.',
): RepairStep {
  const leader = serverRequestCommand(set, pod, 'status/leader');
  return {
    sentence,
    commands: [`until ${leader} | grep :; do sleep 2; done`],
    expects: `${expects} This takes about 12 s, and up to five more minutes if the container is in CrashLoopBackOff. After that, stop waiting and check the log of ${pod}.`,
    action: { type: 'await', until: 'leader' },
  };
}

export function awaitVotersStep(
  { context: { set } }: RepairFacts,
  pod: string,
): RepairStep {
  const peers = serverRequestCommand(set, pod, 'status/peers');
  return {
    sentence: 'Wait for the other servers to join.',
    commands: [
      `until [ "$(${peers} | grep -o '"[^"]*"' | wc -l)" -ge ${set.replicas} ]; do sleep 2; done`,
    ],
    expects: `${set.replicas} servers are Raft peers. They catch up and become voters about 10 s later. The app is then healthy.`,
    action: { type: 'await', until: 'voters' },
  };
}

/**
 * Saves the copies from which the repair can be retried after any later
 * failure.
 */
export function saveDataStep(facts: RepairFacts): RepairStep {
  const { context, survivors } = facts;
  const { set } = context;
  return {
    sentence: `Save the data of ${survivors.map(({ name }) => name).join(' and ')} outside the cluster.`,
    commands: survivors.flatMap(({ name, nodeId, pin, isLogHidden }) => {
      const folder = quote(pin.dataPath);
      const file = dataFile(facts, name);
      const save = `tar -C ${folder} -czf - raft node-id`;
      // With a configured `node_id`, Consul writes no such file.
      const writeId = `cd ${folder} && { test -e node-id || printf %s ${quote(nodeId)} > node-id; }`;
      const checkId = `cd ${folder} && grep -qxF ${quote(nodeId)} node-id`;
      return [
        `${execCommand(
          set,
          name,
          `sh -c ${quote(isLogHidden ? checkId : writeId)}`,
        )} && ${execCommand(set, name, save)} > ${file}`,
        `tar -tzf ${file} | grep node-id`,
      ];
    }),
    expects: `The output is node-id for each server. ${
      survivors.some(it => it.isLogHidden)
        ? 'If a command fails, stop: the server may not be the recorded one. '
        : ''
    }Keep the files until the app is healthy.`,
    action: { type: 'save-data', servers: survivors.map(({ pin }) => pin) },
  };
}

const KEY = 'stateful-apps/repaired';

/**
 * A leader alone does not prove that the servers agree. If the API requires a
 * token or certificate that the plugin lacks, an operator runs this step.
 */
export function verifyStep({ context, survivors }: RepairFacts): RepairStep {
  const { set, slots, inputs } = context;
  const pods = slots.flatMap(({ role, name }) =>
    role === 'replica' ? [name] : [],
  );
  const kv = (pod: string, words: string) =>
    execCommand(set, pod, `${consulCli(set)} kv ${words}`);
  const onEach = (command: string) =>
    `for pod in ${pods.join(' ')}; do ${command}; done`;
  const [{ name }] = survivors;
  const last = `${pods.at(-1)}-${inputs.now}`;
  const read = kv('$pod', `get -stale ${KEY}`);
  return {
    sentence: `Test a write and a read on every server, and compare their data.${manualStepNote(usesAcls(inputs), set.app.endpoint?.scheme === 'https')}`,
    commands: [
      onEach(kv('$pod', `put ${KEY} $pod-${inputs.now}`)),
      onEach(`${read} | grep ${last} || echo "$pod does not have it"`),
      onEach(`${kv('$pod', 'export -stale')} | sha256sum`),
      kv(name, `delete ${KEY}`),
    ],
    expects:
      'Every server has the last write and the previous keys. Without other writes, the digests are equal.',
    action: { type: 'verify' },
  };
}

function manualStepNote(hasAcl: boolean, hasTls: boolean): string {
  if (hasAcl) {
    return ' Without a repairToken, you must run this step with your own token; see dist-packages/docs/consul-access.md#create-a-repair-token.';
  }
  return hasTls
    ? ' Without a ca for Consul’s API, you must run this step yourself.'
    : '';
}
