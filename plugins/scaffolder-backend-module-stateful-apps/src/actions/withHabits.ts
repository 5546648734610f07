import { InputError } from '@backstage/errors';
import {
  ActionContext,
  TemplateAction,
} from '@backstage/plugin-scaffolder-node';
import { JsonObject } from '@backstage/types';
import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { z } from 'zod/v3';
import { BatchedLogger } from '../lib/BatchedLogger';
import { forTask } from '../lib/errors';
import { findApp } from '../lib/findApp';
import { appRefShape, parseInput } from '../lib/input';
import { loosen, normalizeInput, Schema } from '../lib/normalizeInput';
import { runOnce } from '../lib/runOnce';
import { ActionDependencies } from './ActionDependencies';

type Action = TemplateAction<any, any, any>;
type Context = ActionContext<JsonObject>;

/** The outputs that show whether an action has changed something. */
const EFFECTS = ['changes', 'repairId', 'removed'];

/** No event says that a dry run has ended, so only the latest are remembered. */
const MAX_REMEMBERED = 1_000;

const targetSchema = z
  .object({ ...appRefShape, entityRef: z.string().max(400) })
  .partial();

/** Returns the wrapper that makes all actions read their input, find their app and report alike. */
export function createHabits({
  apps,
  auth,
}: ActionDependencies): <T extends Action>(action: T) => T {
  /** The apps and entities that dry runs would have created, each after its workspace. */
  let planned: string[] = [];

  /** @returns `undefined` if the app exists only in this dry run. */
  async function withApp(
    ctx: Context,
    input: JsonObject,
    waitsForEntity: boolean,
  ): Promise<JsonObject | undefined> {
    const { entityRef, ...wanted } = parseInput(targetSchema, input);
    const missing = Object.keys(appRefShape).filter(it => !(it in wanted));
    if (!entityRef && missing.length > 0)
      throw new InputError(
        `The input is not valid. ${missing.join(
          ', ',
        )}: missing or blank. Give entityRef, or cluster, namespace and name.`,
      );
    const target =
      missing.length > 0 ? entityRef : stringifyAppRef(wanted as AppRef);
    if (ctx.isDryRun && planned.includes(`${ctx.workspacePath} ${target}`)) {
      ctx.logger.info(
        `Dry run: skipped, because an earlier step would create ${target}.`,
      );
      return undefined;
    }
    if (!entityRef || (waitsForEntity && missing.length === 0)) return input;
    const context = {
      apps,
      auth,
      credentials: await ctx.getInitiatorCredentials(),
    };
    // A recovered task keeps its app, whichever apps the entity has by then.
    const ref = await runOnce(
      ctx,
      `app.${entityRef}.${Object.values(wanted)}`,
      () => findApp(entityRef, wanted, context),
    );
    const { entityRef: _resolved, ...rest } = input;
    return { ...rest, ...ref };
  }

  return action => {
    const { input: strict, output } = action.schema as Record<
      'input' | 'output',
      Schema
    >;
    const isCreation = action.id.endsWith(':create');
    const hasEffect = EFFECTS.some(it => it in output.properties!);
    const entityRef = {
      type: 'string',
      description:
        'The entity whose one app is meant. cluster, namespace and name then only narrow the choice',
    };
    const changed = {
      type: 'boolean',
      description: 'False if there was nothing to change',
    };
    const schema = {
      ...strict,
      properties: { entityRef, ...strict.properties },
    };
    return {
      ...action,
      schema: {
        input: loosen(schema),
        output: {
          ...output,
          properties: { ...output.properties, ...(hasEffect && { changed }) },
        },
      },
      async handler(given: Context) {
        // The scaffolder can reorder separate lines.
        const logger = new BatchedLogger(given.logger);
        const outputs: Record<string, any> = {};
        const ctx: Context = {
          ...given,
          logger,
          output(name, value) {
            outputs[name] = value;
            given.output(name, value);
          },
        };
        try {
          const clean = normalizeInput(ctx.input);
          const input = isCreation
            ? clean
            : await withApp(ctx, clean, 'entityRef' in strict.properties!);
          if (!input) return;
          await action.handler({ ...ctx, input });
          if (hasEffect)
            ctx.output(
              'changed',
              outputs.changed ??
                [...EFFECTS, 'files'].some(
                  it => outputs[it]?.length ?? outputs[it],
                ),
            );
          if (isCreation && ctx.isDryRun && outputs.created)
            planned = [
              ...planned,
              ...[outputs.appId, outputs.entityRef].map(
                it => `${ctx.workspacePath} ${it}`,
              ),
            ].slice(-MAX_REMEMBERED);
        } catch (error) {
          throw forTask(error);
        } finally {
          logger.flush();
        }
      },
    };
  };
}
