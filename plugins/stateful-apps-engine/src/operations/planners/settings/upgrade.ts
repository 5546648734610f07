import {
  AdviceSource,
  ANNOTATION_UPDATE_STRATEGY,
  GuardResult,
  listNames,
  RepairRisk,
  RepairStep,
  resolveImage,
  shellCommand,
  StatefulSetFacts,
  versionInTag,
  whyNewLicense,
  whyNotVersionStep,
} from '../../../common';
import { evidence } from '../../../status/evidence';
import { describeSource } from '../../../status/source/describeSource';
import {
  definePlanner,
  failedGuard,
  OperationCase,
  OperationResult,
  versionOf,
} from '../../facts/OperationCase';
import {
  hasLeaderGuard,
  listServersCommand,
  noOtherActorGuard,
} from '../../judge/prechecks/commonGuards';
import { createRisk } from '../../judge/riskRules';
import { consulImage } from '../../judge/risks/downgrade';
import { NEW_REVISION } from '../../steps/effects';
import { runOnceCommands } from '../../steps/objects/scratchPods';
import { warnOfElection } from '../shared/leadershipTransfer';
import { downSlots, outdatedSlots, pacedRollout } from '../shared/pacedRollout';
import { changeSetStep } from '../shared/steps';
import { backupStep } from '../shared/storageSteps';
import { pickServer } from '../shared/targets';

function versionGuard(subject: OperationCase, image: string): GuardResult {
  const { servers } = subject;
  const wanted = versionInTag(image);
  if (!wanted)
    return failedGuard(
      'VersionStep',
      `The tag of ${image} names no Consul version. Use an image such as hashicorp/consul:1.22.5; a digest can follow it.`,
    );
  const silent = servers.find(it => !versionOf(subject, it));
  if (silent)
    return failedGuard(
      'VersionStep',
      `${silent.name} has not reported its Consul version.`,
      { outcome: 'unknown' },
    );
  // A server on this image shows its real version, which a retagged image's tag does not.
  const running = servers.find(it => it.image === image);
  const to = running ? versionOf(subject, running)! : wanted;
  const versions = runningVersions(subject);
  const problem = versions
    .map(from => whyNotVersionStep(from, to))
    .find(Boolean);
  return {
    guard: 'VersionStep',
    outcome: problem ? 'fail' : 'pass',
    sentence:
      problem ??
      `Consul ${listNames(versions)} to ${to} is a supported step. Read HashiCorp's notes on that release first.`,
    evidence: servers.map(it =>
      evidence(`Consul/${it.name}`, '/v1/agent/self', versionOf(subject, it)),
    ),
    command: listServersCommand(subject, 'consul members'),
  };
}

function runningVersions(subject: OperationCase): string[] {
  return [
    ...new Set(subject.servers.flatMap(it => versionOf(subject, it) ?? [])),
  ].sort();
}

/** The tests of an image use this name in turn, so one step cleans up after any of them. */
export function checkPodOf({ name, namespace }: StatefulSetFacts): {
  rescuePod: string;
  removal: RepairStep;
} {
  const rescuePod = `${name.slice(0, 48).replace(/[^a-z0-9]+/g, '-')}-upgrade-check`;
  return {
    rescuePod,
    removal: {
      sentence: `Delete the scratch pod ${rescuePod}.`,
      commands: [
        shellCommand`kubectl -n ${namespace} delete pod ${rescuePod} --ignore-not-found`,
      ],
      expects: 'No pod of the app has stopped so far.',
      action: { type: 'remove-rescue', rescuePod },
    },
  };
}

/** The prechecks, the backup and the scratch pod that come before any server gets another image. */
export function prepareImage(
  subject: OperationCase,
  image: string,
  pullSecrets?: string[],
): { guards: GuardResult[]; steps: RepairStep[]; risks?: RepairRisk[] } {
  const server = pickServer(subject);
  if ('guard' in server) return { guards: [server], steps: [] };
  const { app } = subject.context.set;
  const { rescuePod, removal } = checkPodOf(subject.context.set);
  const license = runningVersions(subject)
    .map(from => whyNewLicense(from, versionInTag(image) ?? ''))
    .find(Boolean);
  const isEnterprise = versionInTag(image)?.endsWith('+ent');
  return {
    guards: [hasLeaderGuard(subject), versionGuard(subject, image)],
    risks: license
      ? [createRisk('LicenseUnverified', { sentence: license })]
      : [],
    steps: [
      backupStep(subject, server),
      {
        sentence: `Start ${image} in the scratch pod ${rescuePod}, and check its version${
          isEnterprise ? '' : ' and that it can restore the backup'
        }.`,
        commands: runOnceCommands(subject.context.inputs, {
          name: rescuePod,
          container: server.pin.container,
          image,
          pullSecrets,
          command: ['consul', 'version'],
        }),
        expects:
          'The output is the new version. The commands do not test the backup.',
        action: {
          type: 'prove-image',
          server: server.pin,
          rescuePod,
          image,
          versions: runningVersions(subject),
          ...(pullSecrets && { pullSecrets }),
        },
      },
      {
        sentence: app.consul?.hasOpaqueStart
          ? `Only validate the servers' configuration files with ${image}, in a new, empty pod. Their start script could contact the cluster, so it does not run, and a port conflict would go unnoticed.`
          : `Start ${image} with the servers' configuration in a new, empty pod. It binds only loopback, and exits before it joins.`,
        commands: [],
        expects:
          'Consul accepts the configuration. The member list does not change.',
        action: {
          type: 'check-image',
          rescuePod,
          container: server.pin.container,
          image,
          withConfig: true,
          ...(pullSecrets && { pullSecrets }),
        },
      },
      removal,
    ],
  };
}

/** The version of HashiCorp's chart that ships each Consul 1.x. From 2.0, the chart has Consul's version. */
const CHARTS: Record<number, string> = {
  13: '0.49',
  14: '1.0',
  15: '1.1',
  16: '1.2',
  17: '1.3',
  18: '1.4',
  19: '1.5',
  20: '1.6',
  21: '1.8',
  22: '1.9',
};

function chartFor(image: string): string {
  const [consul] = (versionInTag(image) ?? '').split('+');
  const [major, minor] = consul.split('.').map(Number);
  const version = major >= 2 ? consul : CHARTS[minor];
  return version
    ? `chart version ${version}`
    : 'the chart version for this Consul';
}

/** The tool would revert a patched image, and so downgrade the servers. */
function setInSource(
  { context: { set } }: OperationCase,
  source: AdviceSource,
  image: string,
): GuardResult {
  const isBorrowed = set.fieldManagers?.strategy === 'plugin';
  const what = `In its source, set the image ${image} and spec.updateStrategy.rollingUpdate.partition: ${set.replicas}, and deploy that. In HashiCorp's chart, move to ${chartFor(image)}, remove any server.image, and set global.image to ${image} and server.updatePartition to ${set.replicas}.`;
  return failedGuard(
    'NobodyElseActs',
    `${describeSource(source)} owns the image, and would revert a change made here. ${
      isBorrowed
        ? 'First unblock the rollout: an earlier operation still holds the partition. '
        : ''
    }${what} That stops no server. Then run this upgrade again, which replaces the servers in a safe order. Do that at once: a partition does not hold ConfigMaps. See dist-packages/docs/helm-gitops.md#upgrade-consul.`,
    isBorrowed ? { next: [{ repair: 'free-rollout' }] } : {},
  );
}

/** Moves Consul to another image. Planned again, it continues with the outdated servers. */
function planUpgrade(
  subject: OperationCase<'change'>,
  versionOrImage: string,
): OperationResult {
  const {
    source,
    context: { set, inputs },
  } = subject;
  if (subject.facts.change?.refusal)
    return failedGuard('Applies', subject.facts.change.refusal);
  const before = consulImage(inputs);
  const { container } = set.app.endpoint ?? {};
  if (!before || !container)
    return failedGuard(
      'Applies',
      `The image in the pod template of ${set.name} is unknown. Check that its ControllerRevisions can be read.`,
      { outcome: 'unknown' },
    );
  const image = resolveImage(versionOrImage, before);
  const isSet = before === image;
  const slots = outdatedSlots(subject, isSet ? undefined : NEW_REVISION);
  if (
    isSet &&
    slots.length === 0 &&
    !(ANNOTATION_UPDATE_STRATEGY in set.annotations)
  ) {
    return failedGuard(
      'Applies',
      `All servers already run ${image}. Enter another version.`,
      { isUnchanged: true },
    );
  }
  const { guards, steps, risks } = prepareImage(subject, image);
  const isStuck = downSlots(subject, slots).length > 0;
  const others = noOtherActorGuard(subject, { expectsRollout: isStuck });
  const change = changeSetStep(
    subject,
    { image, container, from: set.status.updateRevision ?? '' },
    {
      sentence: `Change the image from ${before} to ${image}.`,
      command: shellCommand`set image statefulset/${set.name} ${container}=${image}`,
      expects: 'No pod restarts.',
    },
  );
  return {
    guards: [
      ...guards,
      source && !source.isInferred && !isSet
        ? setInSource(subject, source, image)
        : others,
    ],
    why: warnOfElection(
      subject,
      slots.map(({ ordinal }) => ordinal),
      `The servers move to ${image} one at a time, the leader last. Each must vote and report the new version before the next stops.`,
    ),
    risks,
    untouched: ['the PVCs', 'client agents, which you upgrade afterwards'],
    steps: () => [
      ...steps,
      ...pacedRollout(subject, isSet ? [] : [change], slots),
    ],
  };
}

export const upgradePlanner = definePlanner('upgrade', {
  needs: ['change'],
  activity: 'Upgrading Consul',
  plan: (subject, { image }) => planUpgrade(subject, image),
  result: ({ steps }, { image }) => {
    const { version } =
      steps.flatMap(it => it.notes).find(it => it.version) ?? {};
    return `All servers run ${version ? `Consul ${version}` : image}.`;
  },
});
