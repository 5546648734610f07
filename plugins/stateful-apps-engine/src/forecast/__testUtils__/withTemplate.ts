import { AppInputs, StatefulSetFacts } from '../../common';
import { AppObjects } from '../../recommendations/__testUtils__/AppObjects';

/**
 * A recorded state, combined with a manifest's anti-affinity rules and Consul
 * settings.
 */
export function withTemplate(
  inputs: AppInputs,
  app: AppObjects,
  change: Partial<StatefulSetFacts> = {},
): AppInputs {
  const { statefulSet } = app.inputs();
  const { separation, app: detected } = statefulSet;
  const { consul } = detected;
  return {
    ...inputs,
    statefulSet: {
      ...inputs.statefulSet,
      separation,
      app: { ...inputs.statefulSet.app, ...(consul && { consul }) },
      ...change,
    },
  };
}
