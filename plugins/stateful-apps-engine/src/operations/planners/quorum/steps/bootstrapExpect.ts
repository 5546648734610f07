import { ConsulTraits, RepairStep, shellCommand } from '../../../../common';
import { canCorrectExpect } from '../../../../status/consul/bootstrapExpect';
import { AssessContext } from '../../../../status/context';
import { changeArgument } from '../../../steps/writes/changeArgument';
import { pauseSteps } from '../../shared/pacedRollout';
import {
  isStrategyBorrowed,
  setStrategySteps,
} from '../../shared/storageSteps';

/**
 * The steps around the deletion of all pods that let the new servers form one
 * cluster. Scaling leaves `bootstrap-expect` alone, because a change would replace every pod.
 */
export function correctExpect(context: AssessContext): {
  before: RepairStep[];
  after: RepairStep[];
  notes: string[];
} {
  const { set } = context;
  const { replicas, app } = set;
  const { bootstrapExpect = replicas, consul } = app;
  if (!consul || bootstrapExpect === replicas || !canCorrectExpect(context)) {
    // All pods get the newest template, which finishes an interrupted operation.
    const isPaused =
      set.updateStrategy === 'OnDelete' && isStrategyBorrowed(set);
    return {
      before: [],
      after: isPaused ? setStrategySteps(set) : [],
      notes: [],
    };
  }
  const patch = JSON.stringify(bootstrapExpectPatch(consul, replicas));
  const strategy = shellCommand`kubectl -n ${set.namespace} get statefulset ${set.name} -o ${'jsonpath={.spec.updateStrategy.type}'}`;
  const change: RepairStep = {
    sentence: `Change bootstrap-expect from ${bootstrapExpect} to ${replicas}, so that the new servers form one cluster.`,
    // Under a rolling update, the patch would delete the last copy of the data.
    commands: [
      shellCommand`kubectl -n ${set.namespace} patch statefulset ${set.name} --type=json -p ${patch}`,
      ...probeCountCommands(context),
    ].map(command => `[ "$(${strategy})" = OnDelete ] && ${command}`),
    expects: 'No pod restarts.',
    action: {
      type: 'change-set',
      setUid: set.uid,
      change: {
        bootstrapExpect: replicas,
        from: set.status.updateRevision ?? '',
      },
      isPaced: true,
    },
  };
  return {
    before: [...pauseSteps(set), change],
    after: setStrategySteps(set),
    notes: [
      `If you deploy ${set.name} from manifests, set bootstrap-expect to ${replicas} there too. Otherwise the next deployment reverts it, and replaces every server.`,
    ],
  };
}

/**
 * Patch operations that set `bootstrap-expect`. Empty if the value is not a
 * separate argument.
 */
export function bootstrapExpectPatch(
  consul: ConsulTraits,
  servers: number,
): object[] {
  const argument = consul.bootstrapExpect;
  if (!argument || !/\d+$/.test(argument.value)) return [];
  const value = argument.value.replace(/\d+$/, String(servers));
  return changeArgument(consul, argument, value);
}

/** Servers that start only after others are ready also have their number in the voter probe. */
export function probeCountCommands({ set, inputs }: AssessContext): string[] {
  const formsUnready =
    set.podManagementPolicy === 'Parallel' &&
    inputs.service?.publishNotReadyAddresses;
  const edit = String.raw`s/(alive\\" -lt )[0-9]+/\1${set.replicas}/`;
  return set.app.consul?.waitsForVote && !formsUnready
    ? [
        shellCommand`kubectl -n ${set.namespace} get statefulset ${set.name} -o json | sed -E ${edit} | kubectl replace -f -`,
      ]
    : [];
}
