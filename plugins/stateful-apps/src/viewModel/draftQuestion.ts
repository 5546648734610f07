import {
  AppView,
  ForecastQuestion,
} from '@stateful-apps/backstage-plugin-common';

/** As many replicas as the backend looks at. */
export const MAX_REPLICAS = 100;

/** What the reader has chosen so far; parts of another question are kept. */
export interface QuestionDraft {
  type: ForecastQuestion['type'];
  ordinals: readonly number[];
  node: string;
  /** As typed. */
  replicas: string;
}

/** What is chosen before the reader chooses: the loss of the pod with the highest ordinal. */
export function firstDraft({ identities, set }: AppView): QuestionDraft {
  const last = identities.at(-1);
  return {
    type: 'lose-pods',
    ordinals: last ? [last.ordinal] : [],
    node: last?.place?.node ?? '',
    replicas: String(Math.max(set.replicas - 1, 0)),
  };
}

/** The question of a draft; `undefined` as long as something of it is missing. */
export function draftQuestion(
  draft: QuestionDraft,
): ForecastQuestion | undefined {
  const { type, ordinals, node, replicas } = draft;
  switch (type) {
    case 'lose-pods':
    case 'delete-pods':
      return ordinals.length > 0
        ? { type, ordinals: [...ordinals] }
        : undefined;
    case 'lose-node':
    case 'drain-node':
      return node ? { type, node } : undefined;
    case 'scale':
      return /^\d{1,3}$/.test(replicas) && Number(replicas) <= MAX_REPLICAS
        ? { type, replicas: Number(replicas) }
        : undefined;
    default:
      return { type };
  }
}
