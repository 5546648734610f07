import { RepairAction } from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { RepairObjectRef } from '@stateful-apps/backstage-plugin-node';
import { isDeclared } from '@stateful-apps/engine/testUtils';
import {
  ActingGateway,
  ActionContext,
  ActionHandler,
} from '../operations/actions/ActionContext';
import { ACTIONS } from '../operations/execute/perform';

const VERBS: Record<PropertyKey, string | undefined> = {
  createObject: 'create',
  patchObject: 'patch',
  deleteObject: 'delete',
};

/** Collected, because an executor may catch an error and carry on. */
const undeclared = new Set<string>();

/** By run. An app is not visible while its StatefulSet is recreated. */
const lastInputs = new Map<string, AppInputs>();

function watchedGateway(type: string, context: ActionContext): ActingGateway {
  const { run, gateway } = context;
  const check = (verb: string, { resource, name }: RepairObjectRef) => {
    const inputs = context.inputs() ?? lastInputs.get(run.id);
    if (!inputs) return;
    lastInputs.set(run.id, inputs);
    if (!isDeclared(inputs, run.plan.steps, { verb, resource, name }))
      undeclared.add(`${type}: ${verb} ${resource}/${name}`);
  };
  return new Proxy(gateway, {
    get:
      (_, method) =>
      (ref: RepairObjectRef, ...more: unknown[]) => {
        const verb = VERBS[method];
        if (verb) check(verb, ref);
        return Reflect.get(gateway, method).call(gateway, ref, ...more);
      },
  });
}

// Only an executor's context tells a step's write from that of a lock or a rehearsal.
const executors = ACTIONS as Record<
  string,
  ActionHandler<RepairAction['type']>
>;
for (const [type, execute] of Object.entries(executors)) {
  executors[type] = (action, context) =>
    execute(action, { ...context, gateway: watchedGateway(type, context) });
}

/** Fails if, since the last call, an executor has sent a write with the repair credential that no step of its run declares. */
export function assertWritesDeclared(): void {
  const writes = [...undeclared];
  undeclared.clear();
  lastInputs.clear();
  if (writes.length === 0) return;
  throw new Error(
    `No step declares these writes. Add them to the step's definition:\n${writes.join('\n')}`,
  );
}
