import {
  AppView,
  ClaimView,
  DnsView,
  IdentityView,
  MemberView,
  PodView,
  ReplacementView,
  SetView,
  VolumeView,
} from '../model';
import { containerDirectory } from './containerDirectory';

/**
 * A volume in the API. For a plain container directory, the omitted fields are
 * constant.
 *
 * @public
 */
export type SentVolumeView =
  | Pick<VolumeView, 'name' | 'source' | 'survival'>
  | (Omit<VolumeView, 'claim'> & {
      claim?: Omit<ClaimView, 'name'> & {
        /** Omitted if it is `<volume>-<replica>`. */
        name?: string;
      };
    });

/** A replica in the API. @public */
export interface SentIdentityView extends Omit<
  IdentityView,
  'role' | 'pod' | 'dns' | 'volumes' | 'member' | 'replaced'
> {
  /** Omitted for `replica`. */
  role?: IdentityView['role'];
  pod?: Omit<PodView, 'revision'> & {
    /** Omitted for `only`. */
    revision?: PodView['revision'];
  };
  /** Omitted if the name resolves. */
  dns?: DnsView;
  volumes: SentVolumeView[];
  member?: Omit<MemberView, 'name'> & {
    /** Omitted if it equals the replica's name. */
    name?: string;
  };
  replaced?: Omit<ReplacementView, 'toUid'> & {
    /** Omitted if it is the current pod. */
    toUid?: string;
  };
}

/**
 * An {@link AppView} as the API sends it, without derivable fields. Optional
 * lists are omitted if empty.
 *
 * @public
 */
export interface SentAppView extends Omit<
  AppView,
  | 'set'
  | 'identities'
  | 'otherMembers'
  | 'leftoverClaims'
  | 'settings'
  | 'notLive'
  | 'entityRefs'
> {
  set: Omit<SetView, 'budgets'> & { budgets?: SetView['budgets'] };
  identities: SentIdentityView[];
  otherMembers?: AppView['otherMembers'];
  leftoverClaims?: AppView['leftoverClaims'];
  settings?: AppView['settings'];
  notLive?: AppView['notLive'];
  entityRefs?: AppView['entityRefs'];
}

function unlessEmpty<T>(list: T[]): T[] | undefined {
  return list.length > 0 ? list : undefined;
}

function sentVolume(volume: VolumeView, identity: string): SentVolumeView {
  const { name, source, survival, claim } = volume;
  const isPlainDirectory =
    source === 'container' &&
    volume.sentence === containerDirectory(name).sentence;
  if (isPlainDirectory) return { name, source, survival };
  return claim?.name === `${name}-${identity}`
    ? { ...volume, claim: { ...claim, name: undefined } }
    : volume;
}

function sentIdentity(identity: IdentityView): SentIdentityView {
  const { name, role, pod, dns, volumes, member, replaced } = identity;
  const sent: SentIdentityView = {
    ...identity,
    volumes: volumes.map(volume => sentVolume(volume, name)),
  };
  if (role === 'replica') delete sent.role;
  if (pod?.revision === 'only') sent.pod = { ...pod, revision: undefined };
  if (dns.resolvable === 'yes') delete sent.dns;
  if (member?.name === name) sent.member = { ...member, name: undefined };
  if (pod && replaced?.toUid === pod.uid) {
    sent.replaced = { ...replaced, toUid: undefined };
  }
  return sent;
}

/** Compacts a view for the API. {@link wholeView} reverses this. */
export function sentView(view: AppView): SentAppView {
  const { set } = view;
  return {
    ...view,
    set: { ...set, budgets: unlessEmpty(set.budgets) },
    identities: view.identities.map(sentIdentity),
    otherMembers: unlessEmpty(view.otherMembers),
    leftoverClaims: unlessEmpty(view.leftoverClaims),
    settings: unlessEmpty(view.settings),
    notLive: unlessEmpty(view.notLive),
    entityRefs: unlessEmpty(view.entityRefs),
  };
}

function expandVolume(sent: SentVolumeView, identity: string): VolumeView {
  if (!('sentence' in sent)) return containerDirectory(sent.name);
  const { claim, ...volume } = sent;
  if (!claim) return volume;
  const name = claim.name ?? `${volume.name}-${identity}`;
  return { ...volume, claim: { ...claim, name } };
}

function expandIdentity(sent: SentIdentityView): IdentityView {
  const { role, pod, dns, volumes, member, replaced, ...rest } = sent;
  const { name } = rest;
  const identity: IdentityView = {
    ...rest,
    role: role ?? 'replica',
    dns: dns ?? { resolvable: 'yes' },
    volumes: volumes.map(volume => expandVolume(volume, name)),
  };
  if (pod) identity.pod = { ...pod, revision: pod.revision ?? 'only' };
  if (member) identity.member = { ...member, name: member.name ?? name };
  if (replaced) {
    const toUid = replaced.toUid ?? pod?.uid ?? '';
    identity.replaced = { ...replaced, toUid };
  }
  return identity;
}

/**
 * Expands the result of `sentView`. A complete view is returned
 * unchanged.
 *
 * @public
 */
export function wholeView(sent: SentAppView): AppView {
  const { set } = sent;
  return {
    ...sent,
    set: { ...set, budgets: set.budgets ?? [] },
    identities: sent.identities.map(expandIdentity),
    otherMembers: sent.otherMembers ?? [],
    leftoverClaims: sent.leftoverClaims ?? [],
    settings: sent.settings ?? [],
    notLive: sent.notLive ?? [],
    entityRefs: sent.entityRefs ?? [],
  };
}
