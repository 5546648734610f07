import {
  AdviceItem,
  AdviceSeverity,
  AdviceView,
} from '@stateful-apps/backstage-plugin-common';
import { Tone } from '../../model/appearance';
import { evidenceRows } from '../../model/Fact';
import { commandBlock, visibleSentence, visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';

/** One recommendation, ready to be shown. */
export interface AdviceEntryModel {
  key: string;
  tone: Tone;
  word: string;
  sentence: string;
  risk: string;
  remedy: string;
  where: string;
  evidence: ReturnType<typeof evidenceRows>;
  patch?: { hint: string; remakes: boolean; yaml: string };
  /** The commands, joined into one script. */
  commands?: string;
  requests?: AdviceItem['requests'];
}

const TONES: Record<AdviceSeverity, Tone> = {
  high: 'bad',
  medium: 'warn',
  low: 'quiet',
};

function patchModel(
  { type, object, remakes, yaml }: NonNullable<AdviceItem['patch']>,
  t: Translate,
) {
  const name = visibleText(
    [
      object.kind,
      [object.namespace, object.name].filter(Boolean).join('/'),
    ].join(' '),
  );
  return {
    hint: t(`advice.patchHint.${type}`, { object: name }),
    remakes,
    yaml,
  };
}

/** Prepares recommendations for display. */
export function adviceModel(
  { items, asOf }: AdviceView,
  t: Translate,
): AdviceEntryModel[] {
  return items.map(item => ({
    key: item.reason,
    tone: TONES[item.severity],
    word: t(`advice.severity.${item.severity}`),
    sentence: visibleSentence(item.sentence),
    risk: visibleText(item.risk),
    remedy: visibleText(item.remedy),
    where: visibleText(item.where),
    evidence: evidenceRows(item.evidence, asOf),
    requests: item.requests,
    ...(item.patch && { patch: patchModel(item.patch, t) }),
    ...(item.commands && { commands: commandBlock(item.commands) }),
  }));
}
