import {
  ActionContext,
  TemplateExample,
} from '@backstage/plugin-scaffolder-node';
import { JsonObject } from '@backstage/types';
import { z } from 'zod/v3';
import { TaskContext } from '../lib/operations/context';
import { ActionDependencies } from './ActionDependencies';

/** The module's dependencies, with the task's user, log and signal. */
export type StepContext = ActionDependencies & TaskContext;

/** An action, and how the rules that all actions share apply to it. */
export interface ActionDefinition<TOutput extends JsonObject = any> {
  id: string;
  description: string;
  examples: TemplateExample[];
  /**
   * - `new`: the action creates its app.
   * - `existing`: `entityRef` can name the app.
   * - `awaited`: as `existing`, but beside the app's full name, `entityRef` goes to the handler.
   */
  target: 'new' | 'existing' | 'awaited';
  /** The inputs whose absence makes the action touch more. Any other blank input counts as absent. */
  refusesBlank?: string[] | ((given: JsonObject) => string[]);
  /** What messages call the run that the action starts or follows. Every error then says what became of it. */
  run?:
    | 'repair'
    | 'restore'
    | 'operation'
    | 'backup'
    | 'rehearsal'
    | 'restore test';
  /** Adds the app's status and its next step to an error. */
  reportsStatus?: true;
  /** Published in a lenient form, so the handler validates its input. */
  input: z.ZodTypeAny;
  output: z.ZodType<TOutput>;
  /** Also called in a dry run. */
  handler(
    ctx: ActionContext<JsonObject, TOutput>,
    context: StepContext,
  ): Promise<void>;
}

/** Declares an action, and checks its handler's outputs against its schema. */
export function defineAction<TOutput extends JsonObject>(
  definition: ActionDefinition<TOutput>,
): ActionDefinition {
  return definition;
}
