import {
  ANNOTATION_UPDATE_STRATEGY,
  AppOptions,
  ChangeFacts,
  GuardResult,
  imagesOf,
  listNames,
  reloadCommand,
  RepairRisk,
  RepairStep,
  replicasOf,
} from '../../../common';
import { isReady } from '../../../status/identityState';
import {
  definePlanner,
  failedGuard,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import {
  hasLeaderGuard,
  noOtherActorGuard,
} from '../../judge/prechecks/commonGuards';
import { createRisk } from '../../judge/riskRules';
import { NEW_REVISION } from '../../steps/effects';
import { runOnceCommands } from '../../steps/objects/scratchPods';
import { planScale } from '../pods/scale';
import { warnOfElection } from '../shared/leadershipTransfer';
import { downSlots, outdatedSlots, pacedRollout } from '../shared/pacedRollout';
import { checkPodOf, prepareImage } from './upgrade';

/** The facts about an app that this plugin created, or the precheck that fails without them. */
function factsOf({
  context: { set },
  facts: { change },
}: OperationCase<'change'>):
  (ChangeFacts & { current: AppOptions }) | GuardResult {
  if (change?.current && !change.refusal)
    return { ...change, current: change.current };
  return failedGuard(
    'Applies',
    change?.refusal ??
      `${set.name} was not created by this plugin. Make the change where its manifests are kept.`,
  );
}

/** Pulls each image that no pod runs yet, before any pod stops for it. */
function pullSteps(
  { context: { set, inputs } }: OperationCase,
  current: AppOptions,
  wanted: AppOptions,
): RepairStep[] {
  const { rescuePod, removal } = checkPodOf(set);
  const known = [
    ...imagesOf(current),
    ...inputs.pods.filter(isReady).flatMap(it => it.containers),
  ].map(it => it.image);
  const steps = imagesOf(wanted)
    .filter(({ image }) => !known.includes(image))
    .map(({ image }): RepairStep => ({
      sentence: `Check that ${image} can be pulled, in the scratch pod ${rescuePod}.`,
      commands: runOnceCommands(inputs, {
        name: rescuePod,
        container: wanted.kind,
        image,
        pullSecrets: wanted.imagePullSecrets,
        command: ['true'],
      }),
      expects: 'The pod completes.',
      action: {
        type: 'check-image',
        rescuePod,
        container: wanted.kind,
        image,
        ...(wanted.imagePullSecrets && {
          pullSecrets: wanted.imagePullSecrets,
        }),
      },
    }));
  return steps.length > 0 ? [...steps, removal] : [];
}

function editRisks(fields: string[] = []): RepairRisk[] {
  return fields.length > 0
    ? [
        createRisk('EditOverwritten', {
          sentence: `The change overwrites or removes edits of ${listNames(fields)}. The diff shows them.`,
        }),
      ]
    : [];
}

/** The prechecks and steps of an upgrade, if the settings give Consul servers another image. */
function prepareUpgrade(
  subject: OperationCase,
  current: AppOptions,
  wanted: AppOptions,
): ReturnType<typeof prepareImage> | undefined {
  // Servers that have run have data, even if none of them answers now.
  const hasSilentServers =
    wanted.kind === 'consul' &&
    subject.servers.length === 0 &&
    subject.context.inputs.pods.some(pod =>
      pod.containers.some(it => !it.init && it.containerId),
    );
  const isUpgrade =
    wanted.image !== current.image &&
    (hasSilentServers || subject.servers.some(it => it.image !== wanted.image));
  return isUpgrade
    ? prepareImage(subject, wanted.image, wanted.imagePullSecrets)
    : undefined;
}

function applyStep(
  { context: { set } }: OperationCase,
  settings: Record<string, unknown>,
  replacesPods: boolean,
): RepairStep {
  return {
    sentence: `Apply the new settings: ${Object.keys(settings).sort().join(', ')}.`,
    commands: [],
    expects: 'The objects match the diff. No pod restarts.',
    action: {
      type: 'apply-settings',
      setUid: set.uid,
      settings,
      from: set.status.updateRevision ?? '',
      replacesPods,
    },
  };
}

/**
 * Changes settings. Surplus replicas leave first, and new ones start last, with
 * the new template. Planned again, it continues with the outdated pods.
 */
function planUpdate(
  subject: OperationCase<'change'>,
  settings: Record<string, unknown>,
): OperationResult {
  const { set } = subject.context;
  const facts = factsOf(subject);
  if ('guard' in facts) return facts;
  const { current, update } = facts;
  // Without settings, the request finishes a paused rollout.
  const isUnfinished =
    ANNOTATION_UPDATE_STRATEGY in set.annotations ||
    (!update &&
      set.updateStrategy === 'OnDelete' &&
      outdatedSlots(subject).length > 0);
  if (!update?.changes.length && !isUnfinished)
    return failedGuard(
      'Applies',
      'No setting differs from its current value.',
      { isUnchanged: true },
    );
  const { wanted = current, replacesPods = false } = update ?? {};
  const replicas = update ? replicasOf(wanted) : set.replicas;
  const scale =
    replicas === set.replicas ? undefined : planScale(subject, replicas);
  if (scale && 'guard' in scale) return scale;
  const isRollout = replacesPods || isUnfinished;
  const slots = isRollout
    ? outdatedSlots(subject, replacesPods ? NEW_REVISION : undefined).filter(
        it => it.ordinal < set.startOrdinal + replicas,
      )
    : [];
  const down = downSlots(subject, slots);
  const image = prepareUpgrade(subject, current, wanted);
  const apply = applyStep(subject, settings, replacesPods);
  // The waits after a scale-down count only the remaining replicas.
  const scaled = {
    ...subject,
    context: {
      ...subject.context,
      set: { ...set, replicas: Math.min(replicas, set.replicas) },
    },
  };
  return {
    notes: facts.warnings,
    ...(isUnfinished && {
      earlierInSource: ['also make the change of the stopped operation.'],
    }),
    risks: [...(image?.risks ?? []), ...editRisks(update?.overwritten)],
    guards: [
      ...(scale?.guards.filter(it => it.guard === 'Applies') ?? []),
      ...(image?.guards ??
        (subject.consul && slots.length > 0 && down.length === 0
          ? [hasLeaderGuard(subject)]
          : [])),
      noOtherActorGuard(subject, { expectsRollout: down.length > 0 }),
    ],
    why: warnOfElection(
      subject,
      slots.map(({ ordinal }) => ordinal),
      slots.length > 0
        ? 'The pods get the new settings one at a time. If one does not recover, the others keep running as they are.'
        : 'No running pod is replaced.',
    ),
    untouched: ['all other settings', 'the Services and Secrets'],
    steps: () => [
      ...(image?.steps ?? pullSteps(subject, current, wanted)),
      ...(scale && replicas < set.replicas ? scale.steps() : []),
      ...(isRollout
        ? pacedRollout(scaled, update ? [apply] : [], slots)
        : [apply]),
      ...(scale && replicas > set.replicas ? scale.steps() : []),
    ],
  };
}

/** Reissues the server certificate. It needs no leader, because an expired certificate may have cost it. */
function planRenewCertificate(
  subject: OperationCase<'change'>,
): OperationResult {
  const facts = factsOf(subject);
  if ('guard' in facts) return facts;
  const { ref } = subject.view;
  if (facts.current.kind !== 'consul' || !facts.current.tls)
    return failedGuard(
      'Applies',
      `${ref.name} does not use TLS, so it has no certificate.`,
    );
  return {
    guards: [
      {
        guard: 'Applies',
        outcome: 'pass',
        sentence: `The CA in Secret ${ref.name}-ca can issue a certificate.`,
        evidence: [],
      },
    ],
    notes: facts.warnings,
    why: 'The servers load a new certificate from the same CA, so clients need no change.',
    untouched: ['the CA', 'the StatefulSet', 'the pods, which keep running'],
    steps: () => [
      {
        sentence: `Issue a new server certificate, and store it in Secret ${ref.name}-tls.`,
        commands: [],
        expects: 'The new file reaches the pods within about two minutes.',
        action: { type: 'renew-certificate' },
      },
      {
        sentence:
          'Reload each server once it has the new file, and check the certificate that it serves.',
        commands: [reloadCommand(ref)],
        expects: 'Every server serves the new certificate. None restarts.',
        action: { type: 'reload-certificate' },
      },
    ],
  };
}

export const updatePlanner = definePlanner('update', {
  needs: ['autoscalers', 'change'],
  activity: 'Changing the settings',
  plan: (subject, { settings }) => planUpdate(subject, settings),
  result: () => 'The settings are applied.',
});

export const renewCertificatePlanner = definePlanner('renew-certificate', {
  needs: ['change'],
  activity: 'Renewing the certificate',
  plan: planRenewCertificate,
  result: () => 'The servers have a new certificate.',
});
