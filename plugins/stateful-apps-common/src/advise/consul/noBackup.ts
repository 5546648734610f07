import {
  ANNOTATION_BACKUP_SCHEDULE,
  ANNOTATION_SNAPSHOTS,
} from '../../annotations';
import { evidence } from '../../assess/checks/check';
import { quote, shellCommand } from '../../lib/shell';
import { AdviceCase, AdviceCheck } from '../AdviceCheck';
import { snapshotJob } from './snapshotJob';

/** One snapshot by hand, for want of a way that a CronJob could take. */
function commandsByHand({ set }: AdviceCase): string[] {
  const { container = 'consul' } = set.app.endpoint ?? {};
  const pod = `${set.name}-${set.startOrdinal}`;
  const file = quote(`${set.name}.snap`);
  const exec = shellCommand`kubectl -n ${set.namespace} exec ${pod} -c ${container} --`;
  return [
    `${exec} consul snapshot save /tmp/${file}`,
    `${exec} cat /tmp/${file} > ${file}`,
    `${exec} rm /tmp/${file}`,
  ];
}

/** Has the new CronJob run at once: the advice may end only when there is a snapshot. */
function commandsAfter({ set }: AdviceCase, jobName: string): string[] {
  const job = quote(jobName);
  const kubectl = shellCommand`kubectl -n ${set.namespace}`;
  return [
    `${kubectl} create job ${job}-first --from=cronjob/${job}`,
    `${kubectl} wait job/${job}-first --for=condition=complete --timeout=5m && ${kubectl} annotate statefulset ${quote(
      set.name,
    )} ${ANNOTATION_SNAPSHOTS}=cronjob/${job}`,
  ];
}

/** Backups are enabled for the app, so one annotation fixes it. */
function noSchedule({
  set,
  name,
}: AdviceCase): ReturnType<AdviceCheck['check']> {
  return {
    severity: 'medium',
    sentence: 'Backups are enabled for this app, but none are scheduled.',
    risk: 'Data written since the last backup is lost permanently if all servers are lost.',
    remedy: `Set the annotation ${ANNOTATION_BACKUP_SCHEDULE} on the StatefulSet to an interval or a cron expression.`,
    evidence: [
      evidence(
        name,
        'metadata.annotations',
        'no valid backup schedule applies',
      ),
    ],
    commands: [
      shellCommand`kubectl -n ${set.namespace} annotate statefulset ${set.name} --overwrite ${ANNOTATION_BACKUP_SCHEDULE}=1h`,
    ],
  };
}

/** Consul of which no snapshots are known to be taken. @internal */
export const noBackup: AdviceCheck = {
  reason: 'NoBackup',
  check(subject) {
    const { consul, set, name } = subject;
    if (!consul || consul.snapshotAgent) return undefined;
    if (set.annotations[ANNOTATION_SNAPSHOTS]) return undefined;
    const { backups } = subject.context.inputs;
    if (backups?.isScheduled) return undefined;
    if (backups) return noSchedule(subject);
    const patch = snapshotJob(subject);
    const how = patch
      ? 'This CronJob saves one a day to a claim and keeps the last seven, to be copied from there. Where access control is on, it takes a token that may do everything, in the Secret that the CronJob names.'
      : 'Where access control is on, it takes a token that may do everything.';
    return {
      severity: 'medium',
      sentence:
        'No snapshots are known: no container of the pods takes any. What else may take them is not known here.',
      risk: 'Without a snapshot, what is deleted by mistake or lost with all servers is lost for good.',
      remedy: `Take snapshots regularly and keep them outside of the cluster, in a safe place: they hold all keys and tokens. ${how} Name what takes them in the annotation ${ANNOTATION_SNAPSHOTS} of the StatefulSet.`,
      evidence: [
        evidence(
          name,
          'spec.template.spec.containers',
          'none runs consul snapshot agent',
        ),
      ],
      ...(patch
        ? { patch, commands: commandsAfter(subject, patch.object.name) }
        : { commands: commandsByHand(subject) }),
    };
  },
};
