import {
  AppInputs,
  AppView,
  IdentityView,
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  MANAGED_BY,
  OutageClock,
  ReplicationClock,
  SetView,
} from '../common';
import { whatIsChecked } from './checked';
import { nextDowntime, OverdueOutage } from './checks/app/downtime';
import { AppCase } from './checks/AppCheck';
import { assessIdentity } from './checks/assessIdentity';
import { assessVerdict } from './checks/assessVerdict';
import { IdentityCase, IdentityVerdict } from './checks/IdentityCheck';
import { assessConsul } from './consul/assessConsul';
import { knownCertificate } from './consul/certificates';
import { nextOutageClock } from './consul/outageClock';
import { AssessContext } from './context';
import { hasData, isLive } from './contextQueries';
import { createContext } from './createContext';
import { knownAsOf } from './history/knownAsOf';
import { lossBefore } from './losses/findLosses';
import { markLosses } from './losses/markLosses';
import { assessMembers } from './members/assessMembers';
import { apartView } from './placement/placement';
import { openLossOf } from './losses/openLoss';
import { assessPatroni } from './replication/patroni';
import { roleOf } from './replication/roles';
import { coveringBudgets } from './replication/selectors';
import { planRollout, Rollout } from './rollout/rollout';
import { findSource } from './source/findSource';
import {
  dnsView,
  latestReplacement,
  placeView,
  podView,
} from './views/identityViews';
import { leftoverClaims } from './volumes/claimViews';
import { snapshotsView } from './volumes/snapshots';
import { volumeViews } from './volumes/volumeViews';
import { assessPages } from './web';

/** An app as the cluster shows it, whatever this plugin is doing to it. @internal */
export interface Assessment {
  inputs: AppInputs;
  view: AppView;
  /** In the order of `view.identities`. */
  replicas: IdentityVerdict[];
  /** `withOperation` adds it to the status, unless an operation explains it. */
  overdue?: OverdueOutage;
}

function headlessState(context: AssessContext): SetView['serviceHeadless'] {
  if (!hasData(context, 'services')) return 'unknown';
  const { service } = context.inputs;
  if (!service) return 'missing';
  return service.headless ? 'yes' : 'no';
}

/** The StatefulSet-level part of the view. */
function setView(context: AssessContext, rollout: Rollout): SetView {
  const { set } = context;
  const view: SetView = {
    replicas: set.replicas,
    readyReplicas: set.status.readyReplicas,
    startOrdinal: set.startOrdinal,
    service: set.serviceName,
    serviceHeadless: headlessState(context),
    budgets: coveringBudgets(context).map(budget => ({
      name: budget.name,
      disruptionsAllowed: budget.disruptionsAllowed,
    })),
  };
  const { podManagementPolicy, updateStrategy } = set;
  if (podManagementPolicy === 'Parallel') {
    view.podManagementPolicy = podManagementPolicy;
  }
  if (updateStrategy === 'OnDelete') view.updateStrategy = updateStrategy;
  if (set.unknownStrategy) view.unknownStrategy = set.unknownStrategy;
  const source = findSource(set)?.source;
  if (source) view.source = source;
  if (set.partition > 0) view.partition = set.partition;
  if (Object.values(set.claimRetention).includes('Delete')) {
    view.claimRetention = { ...set.claimRetention };
  }
  const { currentRevision, updateRevision } = set.status;
  if (currentRevision) view.currentRevision = currentRevision;
  if (updateRevision && updateRevision !== currentRevision) {
    view.updateRevision = updateRevision;
  }
  if (rollout.sentence) view.rollout = rollout.sentence;
  const apart = apartView(context);
  if (apart) view.apart = apart;
  const { endpoint, kind } = set.app;
  if (
    set.labels[LABEL_MANAGED_BY] === MANAGED_BY &&
    set.labels[LABEL_INSTANCE] === set.name
  ) {
    view.isCreated = true;
  }
  if (endpoint && kind !== 'other') {
    const { scheme, port } = endpoint;
    // A headless Service resolves to the pods, so their port applies whatever ports it lists.
    if (view.isCreated)
      view.address = {
        service: `${set.name}-client`,
        scheme,
        port: kind === 'consul' ? port : 80,
      };
    else if (view.serviceHeadless === 'yes')
      view.address = {
        service: set.serviceName,
        scheme,
        port,
        isHeadless: true,
      };
  }
  return view;
}

/** A position in the log shows that a member has data. Patroni's annotation outlasts its process, so the pod must be ready. */
function reportedData(
  context: AssessContext,
  { health, appRole, pod }: IdentityCase['view'],
): IdentityView['data'] {
  const position = health?.applied ?? (pod?.ready && appRole?.timeline);
  return position && isLive(context, 'pods') ? 'present' : undefined;
}

/**
 * Derives the current status of an app from its collected facts. Pure; does not
 * throw.
 *
 * @param inputs - the facts and the current time.
 * @param revision - the revision number of the view.
 */
export function assessApp(inputs: AppInputs, revision: number): AppView {
  return assessWithClock(inputs, revision).view;
}

/**
 * Like `assessApp`, and also returns the clocks for the inputs of the
 * next assessment.
 *
 * @internal
 */
export function assessWithClock(
  inputs: AppInputs,
  revision: number,
): Assessment & {
  context: AssessContext;
  outageClock?: OutageClock;
  replicationClock?: ReplicationClock;
} {
  const context = createContext(inputs);
  const { kind } = context.set.app;
  const rollout = planRollout(context);
  const consul = kind === 'consul' ? assessConsul(context) : undefined;
  const outageClock = consul && nextOutageClock(context, consul);
  const outage = outageClock?.outage;
  const pages = kind === 'web' ? assessPages(context) : undefined;
  const members = assessMembers(context);

  const identities: AppCase['identities'] = context.slots.map((slot, index) => {
    const { ordinal, name, role, pod } = slot;
    const view: IdentityCase['view'] = {
      ordinal,
      name,
      role,
      dns: dnsView(context, slot),
      volumes: volumeViews(context, slot),
    };
    const place = placeView(context, pod);
    const waitsFor = rollout.waitsFor.get(ordinal);
    const turn = rollout.turns.get(ordinal);
    const member = consul?.members.get(ordinal);
    const page = pages?.get(ordinal);
    const replaced = latestReplacement(inputs.history, ordinal);
    if (pod) view.pod = podView(context, pod);
    if (place) view.place = place;
    if (waitsFor) view.waitsFor = waitsFor;
    if (turn) view.turn = turn;
    if (member) view.member = member;
    if (page) view.page = page;
    if (members) view.health = members.states[index].view;
    if (replaced) view.replaced = replaced;
    const appRole = roleOf(context, slot);
    if (appRole) view.appRole = appRole;
    const data = consul
      ? consul.data.get(ordinal)
      : reportedData(context, view);
    if (data) view.data = data;
    const verdict = assessIdentity({
      context,
      slot,
      view,
      rollout,
      consul,
      members,
    });
    const { state, reason, sentence, since, next } = verdict;
    const complete: IdentityView = Object.assign(view, {
      state,
      reason,
      sentence,
    });
    if (since) complete.since = since;
    if (next) complete.next = next;
    if (verdict.wait) complete.wait = verdict.wait;
    if (verdict.probeOutput) complete.probeOutput = verdict.probeOutput;
    return { view: complete, verdict };
  });

  const view: AppView = {
    ref: inputs.ref,
    kind,
    revision,
    asOf: knownAsOf(inputs.freshness, inputs.now),
    verdict: assessVerdict({
      context,
      identities,
      rollout,
      consul,
      members,
      outage,
    }),
    set: setView(context, rollout),
    identities: identities.map(item => markLosses(context, item.view)),
    otherMembers: consul?.others ?? [],
    leftoverClaims: leftoverClaims(context, context.inputs.formerClaims),
    settings: context.set.app.settings,
    notLive: inputs.freshness.filter(item => item.state !== 'live'),
    entityRefs: inputs.entityRefs,
  };
  if (kind === 'other') view.verdict.checked = whatIsChecked(context);
  if (consul) view.quorum = consul.quorum;
  const certificate = consul && knownCertificate(context);
  if (certificate) view.certificateExpiresAt = certificate.expiresAt;
  if (members) {
    view.provider = members.provider.id;
    const { canLose, ...counts } = members.quorum;
    // Data that is not checked may tolerate no failure.
    const isUnchecked = view.verdict.checked === 'pods' && canLose;
    view.quorum = isUnchecked ? counts : members.quorum;
  }
  const loss = openLossOf(context);
  if (loss) view.loss = loss;
  const snapshots = snapshotsView(context, it =>
    Boolean(loss && lossBefore(context, it)),
  );
  if (snapshots) view.snapshots = snapshots;
  if (inputs.siblings)
    view.siblings = inputs.siblings.map(({ name, ready }) => ({
      name,
      readyPods: ready.length,
    }));
  if (inputs.probingOff) view.probingOff = inputs.probingOff;
  if (inputs.usageUnknown) view.usageUnknown = inputs.usageUnknown;
  const replicas = identities.map(item => item.verdict);
  const { downtime, overdue } = nextDowntime({
    context,
    identities,
    rollout,
    consul,
    members,
  });
  return {
    inputs,
    view,
    context,
    replicas,
    overdue,
    outageClock: downtime ? { ...outageClock, downtime } : outageClock,
    replicationClock: assessPatroni(context)?.clock,
  };
}
