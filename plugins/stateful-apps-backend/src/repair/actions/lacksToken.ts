import { usesAcls } from '@stateful-apps/backstage-plugin-common';
import { RepairTarget } from '@stateful-apps/backstage-plugin-node';
import { ActionContext } from './ActionContext';
import { lacksAccess } from './lacksAccess';

/** Whether Consul wants a token of which the configuration has none: what takes one is then left to a person. */
export async function lacksToken(
  context: ActionContext,
  target: RepairTarget,
): Promise<boolean> {
  const inputs = context.inputs();
  if (!inputs || !usesAcls(inputs)) return false;
  return lacksAccess(context, target);
}
