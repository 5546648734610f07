import { delayProbe, isOurs, voterProbe } from '../../common';
import {
  isReadyWhenRecovered,
  secondsToVote,
} from '../../forecast/replicaFacts';
import { consulCli } from '../../operations/planners/shared/consulCommands';
import { joinTargets } from '../../status/consul/joinTargets';
import { isReadReplica } from '../../status/consul/outsideServers';
import { missingAccess } from '../../status/consul/serverView';
import { evidence } from '../../status/evidence';
import { AdviceCase, AdviceCheck } from '../AdviceCheck';
import { patchTemplate } from '../patch';
import { describeRolloutEffect } from '../replicaHelpers';

const IP_VARIABLE = 'VOTER_POD_IP';

/** In a strategic patch, null removes the handler of an existing probe. */
const NO_HANDLER = { exec: null, httpGet: null, tcpSocket: null, grpc: null };

/** Whether `consul info` is known to work in the container, and to list the server under its pod's IP. */
function canCheckVote({
  set,
  consul,
  context: { inputs },
}: AdviceCase): boolean {
  const isOpen = consul?.acl === false;
  const addresses = inputs.pods.flatMap(({ uid, podIP }) => {
    const probe = inputs.probes.get(uid);
    return probe?.kind === 'consul' && probe.address
      ? [probe.address === podIP]
      : [];
  });
  const hasAddress = !missingAccess(set, consul?.env).includes('httpsAddress');
  return (
    (isOpen || consul?.env.token === 'yes') &&
    hasAddress &&
    addresses.every(Boolean)
  );
}

/** Whether servers that are not ready start and find each other. */
function formsUnready({ set, context }: AdviceCase): boolean {
  const { headless, publishNotReadyAddresses } = context.inputs.service ?? {};
  return Boolean(
    set.podManagementPolicy === 'Parallel' &&
    headless &&
    publishNotReadyAddresses &&
    joinTargets(context)?.some(
      ({ type }) => type === 'pod' || type === 'service',
    ),
  );
}

function fixOf(subject: AdviceCase): { remedy: string; container: object } {
  const { set, voters, consul } = subject;
  const formsWith = formsUnready(subject) ? undefined : voters;
  if (!canCheckVote(subject) || (formsWith && consul?.acl !== false)) {
    const seconds = secondsToVote(set);
    return {
      remedy: `${
        consul?.hasStartupProbe
          ? 'Delay the startup probe by'
          : 'Add a startup probe that waits'
      } ${seconds} s, or longer if a server needs more time to catch up. A probe that checks the vote would require access to the server's API before it has a leader, and a server that advertises its pod's IP.`,
      container: {
        // An existing probe may keep a liveness probe from killing a slow start.
        startupProbe: consul?.hasStartupProbe
          ? { initialDelaySeconds: seconds }
          : delayProbe(seconds),
      },
    };
  }
  const probe = voterProbe({
    cli: consulCli(set),
    ipVariable: IP_VARIABLE,
    formsWith,
  });
  return {
    remedy: `Add a startup probe that passes once the server is a voter. It never restarts the container.${
      formsWith
        ? ` It also passes without a leader while fewer than ${formsWith} servers run, so the cluster can start. Change that number if you scale.`
        : ''
    }`,
    container: {
      env: [
        {
          name: IP_VARIABLE,
          valueFrom: { fieldRef: { fieldPath: 'status.podIP' } },
        },
      ],
      startupProbe: { ...NO_HANDLER, ...probe },
    },
  };
}

/** A PodDisruptionBudget counts ready pods, and ignores `minReadySeconds`. */
export const readyBeforeVoting: AdviceCheck = {
  reason: 'ReadyBeforeVoting',
  check(subject) {
    const { consul, set, name, voters, context } = subject;
    const { container } = set.app.endpoint ?? {};
    if (
      !consul ||
      !container ||
      voters < 2 ||
      set.replicas === 0 ||
      isReadyWhenRecovered(set)
    )
      return undefined;
    // The probe would never pass on a server that never votes.
    if (context.slots.some(it => isReadReplica(context, it.ordinal)))
      return undefined;
    const found = {
      severity: 'medium' as const,
      sentence: 'A new server is ready before it is a voter.',
      risk: 'A PodDisruptionBudget counts ready pods, so a node upgrade can evict the next server too early and cause quorum loss.',
      evidence: [
        evidence(
          name,
          `spec.template.spec.containers['${container}']`,
          'no probe waits for the vote',
        ),
      ],
    };
    // Of the presets, only `recommended` sets minReadySeconds.
    if (
      isOurs({ metadata: set }, set.name) &&
      set.minReadySeconds > 0 &&
      !subject.source
    ) {
      return {
        ...found,
        remedy:
          'Use the button below, or the operation update with readinessProbe: true. It adds a startup probe that waits for the vote, and replaces the servers one at a time.',
        requests: [{ repair: 'update', settings: { readinessProbe: true } }],
      };
    }
    const fix = fixOf(subject);
    return {
      ...found,
      remedy: `${fix.remedy} ${describeRolloutEffect(set)}`,
      patch: patchTemplate(subject, {
        containers: [{ name: container, ...fix.container }],
      }),
    };
  },
};
