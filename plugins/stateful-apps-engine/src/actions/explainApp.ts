import {
  AdviceView,
  AppView,
  formatAppName,
  HealthState,
  restoreTestStateOf,
  TimelineEntry,
} from '../common';
import { describePodsOnly } from '../status/checked';

/** The inputs of {@link explainApp}. */
export interface ExplainedApp {
  view: AppView;
  advice: AdviceView;
  /** The newest entries of its timeline, newest first. */
  timeline: readonly TimelineEntry[];
}

const STATES: Record<HealthState, string> = {
  healthy: 'is healthy',
  healing: 'is recovering automatically',
  unknown: 'has an unknown status',
  'needs-person': 'requires action',
};

/**
 * An app's status, evidence, next step, protection, recent events and recommendations as
 * plain text, for readers without the UI.
 */
export function explainApp({ view, advice, timeline }: ExplainedApp): string {
  const { ref, verdict, identities, notLive, asOf } = view;
  const { state, sentence, next, evidence } = verdict;
  const by = next?.by ? ` (by ${next.by})` : '';
  const status = describePodsOnly(verdict) ?? STATES[state];
  const label = (it: HealthState) =>
    it === 'healthy' && verdict.checked === 'pods' ? 'ready' : it;
  return [
    `${formatAppName(ref)} ${status}, as of ${asOf}.`,
    sentence,
    ...(next ? [`Next: ${next.sentence}${by}`] : []),
    ...section(
      'Evidence',
      evidence.map(
        ({ object, field, value, at = asOf }) =>
          `${object} ${field}: ${value} (${at})`,
      ),
    ),
    ...section(
      'Replicas',
      identities.map(it => `${it.name} (${label(it.state)}): ${it.sentence}`),
    ),
    ...section('Protection', describeProtection(view)),
    ...section(
      'Recent events',
      timeline.map(it => `${it.at} ${it.sentence}`),
    ),
    ...section(
      'Recommendations',
      advice.items
        .filter(it => !it.isDismissed)
        .map(it => `${it.severity}: ${it.sentence} ${it.risk} ${it.remedy}`),
    ),
    ...section('Not checked', [
      ...notLive.map(it => `${it.resource}: ${it.message ?? it.state}`),
      ...advice.notChecked.map(({ why }) => why),
    ]),
  ].join('\n');
}

function describeProtection({ protection }: AppView): string[] {
  if (!protection) return [];
  const { state, reason, test } = protection;
  const testState = restoreTestStateOf(protection);
  const tested = test?.testedAt ? ` (${test.testedAt})` : '';
  return [
    `${state}: ${reason}`,
    ...(testState
      ? [
          `Restore test ${testState}${tested}: ${test?.reason ?? 'The app has no copy that this plugin can test.'}`,
        ]
      : []),
  ];
}

function section(title: string, lines: string[]): string[] {
  if (lines.length === 0) return [];
  return ['', `${title}:`, ...lines.map(line => `- ${line}`)];
}
