import {
  AppView,
  HealthState,
  IdentityView,
} from '@stateful-apps/backstage-plugin-common';
import { Fact, Tone } from '../../../model/Fact';
import { memberFacts } from './members';
import { nameFacts } from '../../../viewModel/nameFacts';
import { pageFacts } from './page';
import { placeFacts } from './placement';
import { podFacts } from './pod';
import { seenAliveFacts } from '../../../viewModel/seenAliveFacts';
import { stateAppearance } from '../../../viewModel/stateLook';
import { StepModel, stepModel } from '../../../model/step';
import { Translate } from '../../../translations/Translate';
import { visibleSentence } from '../../../viewModel/visibleSentence';
import { volumeFacts } from './volumes';

/** The rows of the board, which are its columns once it is turned. */
export type BoardAspect =
  | 'pod'
  | 'place'
  | 'name'
  | 'volumes'
  | 'member'
  | 'page'
  | 'seenAlive';

/** One identity on the board. */
export interface IdentityModel {
  ordinal: number;
  name: string;
  state: HealthState;
  word: string;
  tone: Tone;
  /** Left out where the state's word says it all. */
  sentence?: string;
  /** What it waits for, where that has a usual time. */
  next?: StepModel;
  /** Why there is no living pod behind it that stays; drawn dashed. */
  absent?: string;
  /** Empty when there is no pod to look into. */
  containers: string[];
  hasPod: boolean;
  cells: Partial<Record<BoardAspect, Fact[]>>;
}

/** The board of one app. */
export interface BoardModel {
  aspects: Array<{ aspect: BoardAspect; label: string }>;
  identities: IdentityModel[];
}

/** The board of an app's identities in ordinal order. */
export function boardModel(view: AppView, t: Translate): BoardModel {
  const aspects = aspectsOf(view);
  const names = new Map(
    view.identities.map(({ ordinal, name }) => [ordinal, name] as const),
  );
  const asked = serversThatAnswered(view);
  const factsOf: Record<BoardAspect, (identity: IdentityView) => Fact[]> = {
    pod: identity => podFacts(identity, view, t),
    place: identity => placeFacts(identity, t),
    name: identity => nameFacts(identity, view, t),
    volumes: identity => volumeFacts(identity, view, t),
    member: identity => memberFacts(identity, t),
    page: identity => pageFacts(identity, names, t),
    seenAlive: identity => seenAliveFacts(identity, asked, t),
  };
  return {
    aspects: aspects.map(aspect => ({
      aspect,
      label: t(`board.rows.${aspect}`),
    })),
    identities: view.identities.map(identity => ({
      ...identityHead(identity, t),
      cells: Object.fromEntries(
        aspects.map(aspect => [aspect, factsOf[aspect](identity)]),
      ),
    })),
  };
}

function identityHead(
  identity: IdentityView,
  t: Translate,
): Omit<IdentityModel, 'cells'> {
  const { ordinal, name, state, pod, role } = identity;
  let absent: string | undefined;
  if (!pod) absent = t('board.missing');
  if (role === 'condemned') absent = t('board.condemned');
  return {
    ordinal,
    name,
    state,
    ...stateAppearance(state, t),
    sentence:
      state === 'healthy' ? undefined : visibleSentence(identity.sentence),
    next: identity.next?.by ? stepModel(identity.next) : undefined,
    absent,
    containers: pod?.containers ?? [],
    hasPod: pod !== undefined,
  };
}

function aspectsOf(view: AppView): BoardAspect[] {
  const common: BoardAspect[] = ['pod', 'place', 'name', 'volumes'];
  if (view.kind === 'consul') return [...common, 'member', 'seenAlive'];
  if (view.kind === 'web') return [...common, 'page'];
  return common;
}

/** Every server sees at least itself alive, so those that were asked are those that see anybody. */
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
