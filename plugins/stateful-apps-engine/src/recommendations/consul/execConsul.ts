import { execCommand } from '../../common';
import {
  consulCli,
  execWithToken,
} from '../../operations/planners/shared/consulCommands';
import { usesAcls } from '../../operations/steps/aclPermissions';
import { AdviceCase } from '../AdviceCheck';

/** Whether a command needs the operator's token, because the container has none. */
export function needsToken({ context, consul }: AdviceCase): boolean {
  return usesAcls(context.inputs) && consul?.env.token !== 'yes';
}

/** Runs the `consul` CLI in the first server. The arguments are already quoted. */
export function execConsul(subject: AdviceCase, args: string): string {
  const { set } = subject;
  const pod = `${set.name}-${set.startOrdinal}`;
  return needsToken(subject)
    ? execWithToken(subject, pod, `${consulCli(set)} ${args}`)
    : execCommand(set, pod, `consul ${args}`);
}
