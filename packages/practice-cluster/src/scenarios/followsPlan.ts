import { Scenario } from './Scenario';

/**
 * Whether a scenario needs the plugin's API, because it follows a plan or drain
 * order.
 */
export function followsPlan({ steps }: Scenario): boolean {
  return steps.some(({ do: what }) => ['drain-all', 'repair'].includes(what));
}
