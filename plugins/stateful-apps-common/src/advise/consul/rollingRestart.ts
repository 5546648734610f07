import { assessConsul } from '../../assess/consul/assessConsul';
import { missingAccess } from '../../assess/consul/missingAccess';
import { patchSpecCommand } from '../../shell/mergeSpec';
import { AdviceCase } from '../AdviceCase';
import { PatchPlan } from '../AdviceCheck';
import { replacePodsCommand } from '../replacePods';
import { voterCheckCommands } from '../voteCommands';

/** Whether Kubernetes replaces pods once this is applied, and makes no more of them. */
function changesPods({ type, object, body }: PatchPlan): boolean {
  if (object.kind !== 'StatefulSet') return false;
  if (type !== 'json') return true;
  const operations = body() as Array<{ path: string }>;
  const changes = (field: string) =>
    operations.some(({ path }) => path.startsWith(field));
  // One more server votes as well: the count of now would never be met.
  return changes('/spec/template/') && !changes('/spec/replicas');
}

/** A server that does not answer may be the last one with data. */
function hasNeverFormed({ context }: AdviceCase): boolean {
  const { raft, pods } = context.inputs;
  const { empty, views } = assessConsul(context);
  return !raft && empty && views.length === pods.length;
}

/**
 * The commands that apply a patch, among others that have Consul's servers
 * replaced each once the one before votes. Kubernetes goes on as soon as a pod
 * is ready, which is before the others have taken its server in: the quorum
 * would be lost for a while, and more than that if a server fails meanwhile.
 *
 * @internal
 */
export function rollingRestartCommands(
  subject: AdviceCase,
  patch: PatchPlan,
  commands: string[],
): string[] {
  const { kind, set, consul } = subject;
  const { data } = set.app;
  const isRolledOut = set.updateStrategy !== 'OnDelete' && set.partition === 0;
  if (kind !== 'consul' || set.replicas < 2 || !data) return commands;
  if (patch.remakes || !isRolledOut || !changesPods(patch)) return commands;
  // Its servers could not be asked from within whether they vote.
  if (missingAccess(set, consul?.env).length > 0) return commands;
  // A cluster that has not formed has no votes to wait for, and no data to lose.
  if (hasNeverFormed(subject)) return commands;
  // Read replicas never vote, and their restart does not affect the quorum.
  if (subject.voters === subject.outside.length) return commands;
  const limit = set.maxUnavailable;
  const maxUnavailable = limit?.endsWith('%') ? limit : Number(limit);
  const update = (updateStrategy: object) =>
    patchSpecCommand(set, { updateStrategy });
  return [
    ...voterCheckCommands(subject, data.path),
    update({ type: 'OnDelete', rollingUpdate: null }),
    ...commands,
    `${replacePodsCommand(subject)} && ${update({
      type: 'RollingUpdate',
      ...(limit && { rollingUpdate: { maxUnavailable } }),
    })}`,
  ];
}
