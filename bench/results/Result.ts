/** One row of the results. */
export interface Result {
  /** The group of the row, such as `B1`. */
  id: string;
  measure: string;
  size: string;
  unit: string;
  /** The Kubernetes plugin's figure in the same run, if it has a counterpart. */
  baseline?: number;
  /** Set if the baseline does other work, so that a ratio would mean nothing. */
  isUnlike?: true;
  plugin: number;
  goal?: Goal;
}

export type Goal = (
  | { atMost: number }
  /** The baseline's figure divided by this plugin's. */
  | { ratioAtLeast: number }
) & {
  /** Missing the goal fails the run. Only for ratios, and figures that do not depend on the host. */
  required?: boolean;
};

/** A figure that reaches this share of its goal counts as `nearly`, unless the goal is required. */
const TOLERANCE = 0.8;

export function ratioOf({
  baseline,
  plugin,
  isUnlike,
}: Result): number | undefined {
  return baseline === undefined || isUnlike ? undefined : baseline / plugin;
}

export function judge(result: Result): 'yes' | 'nearly' | 'no' | undefined {
  const { goal, plugin } = result;
  if (!goal) return undefined;
  // An added cost below the noise can come out negative, which has no ratio.
  if (plugin <= ('atMost' in goal ? goal.atMost : 0)) return 'yes';
  const reached =
    'atMost' in goal
      ? goal.atMost / plugin
      : (ratioOf(result) ?? 0) / goal.ratioAtLeast;
  if (reached >= 1) return 'yes';
  return reached >= TOLERANCE && !goal.required ? 'nearly' : 'no';
}

export function goalText(goal: Goal | undefined): string {
  if (!goal) return '';
  const limit =
    'atMost' in goal ? `≤ ${goal.atMost}` : `≥ ${goal.ratioAtLeast}×`;
  return goal.required ? `${limit}, required` : limit;
}

/** For the `size` column: "1 viewer", "1,000 StatefulSets". */
export function counted(count: number, noun: string): string {
  return `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`;
}
