import { AppInputs, AppView, IdentityView } from '../common';
import { assessWithClock } from '../status/assessApp';
import { assessConsul, ConsulFinding } from '../status/consul/assessConsul';
import { OutsideServer, outsideServers } from '../status/consul/outsideServers';
import { AssessContext, IdentitySlot } from '../status/context';
import { assessMembers, MembersFinding } from '../status/members/assessMembers';
import {
  failsWithNewestTemplate,
  isTemplateProven,
} from '../status/rollout/replacement';

/** What a forecast starts from: the app as it is now. */
export interface ForecastCase {
  context: AssessContext;
  view: AppView;
  /** The current replicas by ordinal. */
  identities: ReadonlyMap<number, IdentityView>;
  /** The assessment of Consul. Absent for other apps. */
  consul?: ConsulFinding;
  /** The assessment of the members, if the app has a member health provider. */
  members?: MembersFinding;
  /** Voters of the same Consul cluster that this StatefulSet does not run. */
  outside: readonly OutsideServer[];
  /** The replicas that fail with the newest template. Empty if any pod works with it. */
  failedUpdates: readonly IdentitySlot[];
  /** Assumes that no replica returns whose pod is not ready now. */
  onlyReadyPods?: true;
  /** For plans: a new pod gets a node unless a modeled constraint excludes all, or even then. */
  assumesNode?: 'unless-excluded' | 'always';
}

/** Whether a replica's pod is ready, and is not being deleted. */
export function isServing({ pod }: IdentityView): boolean {
  return Boolean(pod?.ready && !pod.deletionAt);
}

/** Whether a case allows for a replica that is on its way back. */
export function mayCountOn(
  { onlyReadyPods }: ForecastCase,
  identity: IdentityView | undefined,
): boolean {
  return identity !== undefined && (!onlyReadyPods || isServing(identity));
}

export function createForecastCase(inputs: AppInputs): ForecastCase {
  const { context, view, replicas } = assessWithClock(inputs, 0);
  const consul = view.kind === 'consul' ? assessConsul(context) : undefined;
  return {
    context,
    view,
    identities: new Map(view.identities.map(each => [each.ordinal, each])),
    ...(consul && { consul }),
    members: assessMembers(context),
    outside: consul ? outsideServers(context, consul) : [],
    failedUpdates: context.slots.filter(
      (slot, index) =>
        failsWithNewestTemplate(context, slot, replicas[index]) &&
        !isTemplateProven(context),
    ),
  };
}
