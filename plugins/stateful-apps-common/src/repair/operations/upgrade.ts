import { describeSource } from '../../advise/source';
import { ANNOTATION_UPDATE_STRATEGY } from '../../annotations';
import { evidence } from '../../assess/checks/check';
import { listNames } from '../../lib/format';
import { shellCommand } from '../../lib/shell';
import {
  resolveImage,
  versionInTag,
  whyNotVersionStep,
} from '../../members/consul/versionStep';
import { AdviceSource, GuardResult, RepairStep } from '../../model';
import { consulImage } from '../judge/downgrade';
import { NEW_REVISION } from '../judge/effects';
import { backupStep, usualStrategy } from '../volumes/storageSteps';
import {
  hasLeaderGuard,
  listServersCommand,
  noOtherActorGuard,
} from './guards';
import { versionOf, warnOfElection } from './leadershipTransfer';
import { failedGuard, OperationCase, OperationResult } from './OperationCase';
import { downSlots, outdatedSlots, pacedRollout } from './pacedRollout';
import { changeSetStep } from './steps';
import { pickServer } from './targets';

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
      `Consul ${listNames(
        versions,
      )} to ${to} is a supported step. Read HashiCorp's notes on that release first.`,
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

/** The prechecks, the backup and the scratch pod that come before any server gets another image. @internal */
export function prepareImage(
  subject: OperationCase,
  image: string,
): { guards: GuardResult[]; steps: RepairStep[] } {
  const server = pickServer(subject);
  if ('guard' in server) return { guards: [server], steps: [] };
  const { name, namespace } = subject.context.set;
  const rescuePod = `${name
    .slice(0, 48)
    .replace(/[^a-z0-9]+/g, '-')}-upgrade-check`;
  const isEnterprise = versionInTag(image)?.endsWith('+ent');
  return {
    guards: [hasLeaderGuard(subject), versionGuard(subject, image)],
    steps: [
      backupStep(subject, server),
      {
        sentence: `Start ${image} in the scratch pod ${rescuePod}, and check its version${
          isEnterprise ? '' : ' and that it can restore the backup'
        }.`,
        commands: [
          shellCommand`kubectl -n ${namespace} run ${rescuePod} --image=${image} --restart=Never --attach --command -- consul version`,
        ],
        expects:
          'The output is the new version. The command does not test the backup.',
        action: {
          type: 'prove-image',
          server: server.pin,
          rescuePod,
          image,
          versions: runningVersions(subject),
        },
      },
      {
        sentence: `Delete the scratch pod ${rescuePod}.`,
        commands: [
          shellCommand`kubectl -n ${namespace} delete pod ${rescuePod}`,
        ],
        expects: 'No server has stopped so far.',
        action: { type: 'remove-rescue', rescuePod },
      },
    ],
  };
}

/** The tool would revert a patched image, and so downgrade the servers. */
function setInSource(
  { context: { set } }: OperationCase,
  source: AdviceSource,
  image: string,
): GuardResult {
  const chart = `server.image to ${image} and server.updatePartition to ${set.replicas}`;
  const what =
    source.tool === 'Helm'
      ? `In HashiCorp's chart, set ${chart}, and run helm upgrade. In another chart, set the image and the update strategy OnDelete.`
      : `In its source, set the image ${image} and the update strategy OnDelete. In HashiCorp's chart, set ${chart}.`;
  return failedGuard(
    'NobodyElseActs',
    `${describeSource(
      source,
    )} owns the image, and would revert a change made here. ${what} That stops no server. Then run this upgrade again, which replaces the servers in a safe order.`,
  );
}

/** Moves Consul to another image. Planned again, it continues with the outdated servers. @internal */
export function planUpgrade(
  subject: OperationCase,
  versionOrImage: string,
): OperationResult {
  const {
    source,
    context: { set, inputs },
  } = subject;
  if (inputs.change?.refusal)
    return failedGuard('Applies', inputs.change.refusal);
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
    );
  }
  const { guards, steps } = prepareImage(subject, image);
  const changesSet = !isSet || usualStrategy(set).type !== 'OnDelete';
  const isStuck = downSlots(subject, slots).length > 0;
  const others = noOtherActorGuard(
    subject,
    (isStuck && 'rollout') || (changesSet ? 'set' : 'pods'),
  );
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
    untouched: ['the PVCs', 'client agents, which you upgrade afterwards'],
    steps: () => [
      ...steps,
      ...pacedRollout(subject, isSet ? [] : [change], slots),
    ],
  };
}
