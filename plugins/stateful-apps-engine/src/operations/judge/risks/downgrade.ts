import {
  AppInputs,
  RepairRisk,
  versionInTag,
  whyNotVersionStep,
} from '../../../common';
import { completedSet } from '../../../status/createContext';
import { OperationCase, versionOf } from '../../facts/OperationCase';
import { Round } from '../Round';

/** The Consul image of a revision. Default: of the pod template. @internal */
export function consulImage(
  inputs: AppInputs,
  revision = inputs.statefulSet.status.updateRevision,
): string | undefined {
  const { container } = completedSet(inputs).app.endpoint ?? {};
  // An admission webhook may have rewritten the pod's image, so the revision comes first.
  const containers =
    inputs.controllerRevisions.find(it => it.name === revision)?.containers ??
    inputs.pods.find(it => it.revision === revision)?.containers;
  return containers?.find(({ name }) => name === container)?.image;
}

/** A rollback that gives running servers an older Consul. */
export function downgradeRisk(
  subject: OperationCase,
  rounds: readonly Round[],
): Pick<RepairRisk, 'sentence'> | undefined {
  const { revision } = rounds.find(it => it.revision) ?? {};
  const image = revision && consulImage(subject.context.inputs, revision);
  if (!image) return undefined;
  const to = versionInTag(image);
  const sentence = subject.servers
    .filter(it => it.image !== image)
    .map(server => {
      const from = versionOf(subject, server);
      return from && to
        ? whyNotVersionStep(from, to)
        : `${image} may be an older Consul, which can crash on newer data.`;
    })
    .find(Boolean);
  return sentence ? { sentence } : undefined;
}
