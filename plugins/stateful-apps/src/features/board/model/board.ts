import {
  AppView,
  HealthState,
  IdentityView,
} from '@stateful-apps/backstage-plugin-common';
import {
  isDataQueried,
  isWorse,
  outlivesItsPod,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Checked, stateAppearance, Tone } from '../../../model/appearance';
import { Fact } from '../../../model/Fact';
import { StepModel, stepModel } from '../../../model/step';
import { visibleSentence } from '../../../model/text';
import { Translate } from '../../../translations/Translate';
import { healthFacts } from './health';
import { memberFacts, seenAliveFacts } from './members';
import { pageFacts } from './page';
import { nameFacts, placeFacts } from './placement';
import { podFacts } from './pod';
import { roleFacts } from './role';
import { volumeFacts } from './volumes';

/** The rows of `ColumnBoard`, which are the columns of `RowBoard`. */
export type BoardAspect =
  | 'role'
  | 'pod'
  | 'place'
  | 'name'
  | 'volumes'
  | 'member'
  | 'page'
  | 'seenAlive';

/** One replica on the board. */
export interface IdentityModel {
  ordinal: number;
  name: string;
  state: HealthState;
  word: string;
  tone: Tone;
  /** The status message. Omitted for a healthy replica, and if its disk shows the same. */
  sentence?: string;
  /** What the replica is waiting for, if that has a typical duration. */
  next?: StepModel;
  /**
   * Set if the pod is missing or about to be removed. The replica is then drawn
   * dashed.
   */
  absent?: string;
  /** Empty if there is no pod. */
  containers: string[];
  hasPod: boolean;
  /** Absent if the app's data is not queried. */
  data?: NonNullable<IdentityView['data']> | 'unknown';
  /** Whether its data is known to outlive the pod. */
  isDurable: boolean;
  cells: Partial<Record<BoardAspect, Fact[]>>;
}

/** The board of one app. */
export interface BoardModel {
  aspects: Array<{ aspect: BoardAspect; label: string }>;
  identities: IdentityModel[];
}

/** The board of an app's replicas, in ordinal order. */
export function boardModel(view: AppView, t: Translate): BoardModel {
  const aspects = aspectsOf(view);
  const names = new Map(
    view.identities.map(({ ordinal, name }) => [ordinal, name] as const),
  );
  const isQueried = isDataQueried(view);
  const responders = serversThatAnswered(view);
  const factsOf: Record<BoardAspect, (identity: IdentityView) => Fact[]> = {
    role: identity => roleFacts(identity, t),
    pod: identity => podFacts(identity, view, t),
    place: identity => placeFacts(identity, t),
    name: identity => nameFacts(identity, view, t),
    volumes: identity => volumeFacts(identity, view, t),
    member: identity =>
      view.provider
        ? healthFacts(identity, t)
        : memberFacts(identity, t, view.quorum),
    page: identity => pageFacts(identity, names, t),
    seenAlive: identity => seenAliveFacts(identity, responders, t),
  };
  return {
    aspects: aspects.map(aspect => ({
      aspect,
      label: t(`board.rows.${aspect}`),
    })),
    identities: view.identities.map(identity => ({
      ...identityHead(identity, t, view.verdict.checked),
      ...(isQueried && { data: identity.data ?? 'unknown' }),
      cells: Object.fromEntries(
        aspects.map(aspect => [aspect, factsOf[aspect](identity)]),
      ),
    })),
  };
}

function identityHead(
  identity: IdentityView,
  t: Translate,
  checked: Checked,
): Omit<IdentityModel, 'cells'> {
  const { ordinal, name, state, reason, pod, role, data } = identity;
  const isDrawn =
    (reason === 'VolumeLost' && identity.volumes.some(it => it.earlierData)) ||
    (reason === 'NoQuorum' && data === 'only-copy') ||
    (reason === 'CannotJoin' && data === 'empty');
  let absent: string | undefined;
  if (!pod) absent = t('board.missing');
  if (role === 'condemned') absent = t('board.condemned');
  return {
    ordinal,
    name,
    state,
    ...stateAppearance(state, t, checked, reason),
    sentence:
      state === 'healthy' || isDrawn
        ? undefined
        : visibleSentence(identity.sentence),
    next: identity.next?.by ? stepModel(identity.next) : undefined,
    absent,
    containers: pod?.containers ?? [],
    hasPod: pod !== undefined,
    isDurable: outlivesItsPod(identity),
  };
}

function aspectsOf(view: AppView): BoardAspect[] {
  const common: BoardAspect[] = ['pod', 'place', 'name', 'volumes'];
  if (view.identities.some(it => it.appRole)) common.unshift('role');
  if (view.kind === 'consul') return [...common, 'member', 'seenAlive'];
  if (view.kind === 'web') return [...common, 'page'];
  return view.provider ? [...common, 'member'] : common;
}

/**
 * Every server sees at least itself as alive, so the servers that responded are
 * those that see any member.
 */
function serversThatAnswered(view: AppView): Map<number, string> {
  const seeing = new Set(
    [
      ...view.identities.map(({ member }) => member),
      ...view.otherMembers,
    ].flatMap(member => member?.seenAliveBy ?? []),
  );
  const answered = new Map<number, string>();
  for (const { ordinal, name } of view.identities) {
    if (seeing.has(ordinal)) answered.set(ordinal, name);
  }
  return answered;
}

/** The sort keys of `RowBoard`. */
export type IdentityOrder = 'identity' | 'state' | BoardAspect;

/** Sorts replicas, breaking ties by ordinal. */
export function sortIdentities(
  identities: readonly IdentityModel[],
  order: IdentityOrder,
  descending: boolean,
): IdentityModel[] {
  const sign = descending ? -1 : 1;
  return [...identities].sort(
    (a, b) => sign * compare(a, b, order) || a.ordinal - b.ordinal,
  );
}

function compare(
  a: IdentityModel,
  b: IdentityModel,
  order: IdentityOrder,
): number {
  if (order === 'identity') return a.ordinal - b.ordinal;
  if (order === 'state') {
    // Sorting by status puts the worst first.
    if (isWorse(a.state, b.state)) return -1;
    return isWorse(b.state, a.state) ? 1 : 0;
  }
  return textOf(a, order).localeCompare(textOf(b, order), undefined, {
    numeric: true,
  });
}

function textOf(identity: IdentityModel, aspect: BoardAspect): string {
  return (identity.cells[aspect] ?? []).map(({ text }) => text).join(' ');
}
