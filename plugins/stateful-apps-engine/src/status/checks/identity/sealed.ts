import { shellCommand } from '../../../common';
import { timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { isReady } from '../../identityState';
import { operatorStep } from '../../nextStep';
import { THRESHOLDS } from '../../thresholds';
import { returnMode } from '../consul/memberFailureModes';
import { IdentityCheck } from '../IdentityCheck';

/** The servers that write their seal status to a label of their pod, and their commands. */
const SERVERS = [
  { name: 'Vault', prefix: 'vault', command: 'vault' },
  { name: 'OpenBao', prefix: 'openbao', command: 'bao' },
];

/** A sealed Vault or OpenBao. The advice never includes initializing, which would start an empty cluster. */
export const checkSealed: IdentityCheck = item => {
  const { context, slot } = item;
  const { pod } = slot;
  if (pod?.phase !== 'Running' || isReady(pod)) return undefined;
  const server = SERVERS.find(
    it => pod.labels[`${it.prefix}-sealed`] === 'true',
  );
  if (!server) return undefined;
  const { name, prefix, command } = server;
  const container = pod.containers.find(it => !it.init && !it.ready);
  const ready = pod.conditions.find(it => it.type === 'Ready');
  // Auto-unseal needs a moment after each start.
  const waitedMs = Math.min(
    timeSince(context, container?.startedAt) ?? Infinity,
    timeSince(context, ready?.lastTransitionTime) ?? Infinity,
  );
  const isStuck = waitedMs > THRESHOLDS.memberFailed;
  const join =
    pod.labels[`${prefix}-initialized`] === 'false'
      ? `It has no data. If the cluster had data, first join it to that cluster with "${command} operator raft join", or restore its storage. `
      : '';
  return {
    state: isStuck ? 'needs-person' : 'healing',
    mode: isStuck ? 'NotReady' : returnMode(item),
    reason: 'Sealed',
    isOutsideTemplate: true,
    sentence: `${name} is sealed, so the pod is not ready.`,
    next: operatorStep(
      `${join}Unseal it: run the command once for each required key share. With auto-unseal, check the pod's log and its access to the key instead.`,
      shellCommand`kubectl -n ${pod.namespace} exec -it ${[
        pod.name,
        ...(container ? ['-c', container.name] : []),
      ]} -- ${command} operator unseal`,
    ),
    evidence: [
      evidence(`Pod/${pod.name}`, `metadata.labels[${prefix}-sealed]`, 'true'),
    ],
  };
};
