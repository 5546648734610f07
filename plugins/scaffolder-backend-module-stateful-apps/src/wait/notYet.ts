import { ProgressStep } from '@stateful-apps/backstage-plugin-common';

const AS: Partial<Record<ProgressStep, string>> = {
  'volume bound': 'bound to its volume',
  voter: 'a voter',
};

/** What an identity is while a step is still to come: `not yet ready`. */
export function describePendingStep(step: ProgressStep): string {
  return `not yet ${AS[step] ?? step}`;
}
