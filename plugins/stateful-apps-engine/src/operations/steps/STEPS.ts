import { RepairAction, RepairStep } from '../../common';
import { AssessContext } from '../../status/context';
import { BACKUP_STEPS } from './definitions/backups';
import { CONSUL_STEPS } from './definitions/consul';
import { POD_STEPS } from './definitions/pods';
import { STATEFUL_SET_STEPS } from './definitions/statefulSet';
import {
  StepCase,
  StepDefinition,
  StepDefinitions,
  StepType,
} from './definitions/StepDefinition';
import { SWAP_STEPS } from './definitions/swap';
import { VOLUME_STEPS } from './definitions/volumes';
import { Effect } from './effects';
import { DeclaredWrite, PlannedWrite } from './writes/PlannedWrite';

const DEFINITIONS = {
  ...BACKUP_STEPS,
  ...CONSUL_STEPS,
  ...POD_STEPS,
  ...STATEFUL_SET_STEPS,
  ...SWAP_STEPS,
  ...VOLUME_STEPS,
};

/** Exhaustive, so that a new action does not compile without its definition. */
export const STEPS: StepDefinitions = DEFINITIONS;

/** The types of the steps that have this kind of `change`. */
export type StepsWith<Change extends StepDefinition['change']> = {
  [T in StepType]: (typeof DEFINITIONS)[T]['change'] extends Change ? T : never;
}[StepType];

function definitionOf({ type }: RepairAction): StepDefinition {
  return STEPS[type] as StepDefinition;
}

export function isObserved(
  action: RepairAction,
): action is Extract<RepairAction, { type: StepsWith<'observed'> }> {
  return STEPS[action.type]?.change === 'observed';
}

export function effectsOf(
  action: RepairAction,
  context: AssessContext,
): Effect[] {
  return definitionOf(action).effects(action, context);
}

/** The RBAC permissions that a step needs, each as a verb and a resource. */
export function rbacOf(action: RepairAction): readonly string[] {
  const { rbac } = definitionOf(action);
  return typeof rbac === 'function' ? rbac(action) : rbac;
}

/** The writes of a step that can be dry-run. */
export function stepWrites(
  action: RepairAction,
  subject: StepCase,
): PlannedWrite[] {
  return definitionOf(action)
    .writes(action, subject)
    .flatMap(it => ('isUntried' in it ? [] : it));
}

/** The objects that these steps create, change or delete, from facts alone. */
export function declaredWrites(
  context: AssessContext,
  steps: readonly RepairStep[],
): DeclaredWrite[] {
  return steps.flatMap(({ action }) =>
    action ? definitionOf(action).writes(action, { context }) : [],
  );
}
