import {
  ANNOTATION_BACKUP_SCHEDULE,
  ANNOTATION_SNAPSHOTS,
} from '../../annotations';
import { evidence } from '../../assess/checks/check';
import { annotateCommand } from '../../kubernetes/annotateCommand';
import { quote, shellCommand } from '../../lib/shell';
import { AdviceCase, AdviceCheck } from '../AdviceCheck';
import { execConsul } from './execConsul';
import { snapshotJob } from './snapshotJob';

/** Takes one snapshot manually, for apps that a CronJob could not reach. */
function commandsByHand(subject: AdviceCase): string[] {
  const { set } = subject;
  const { container = 'consul' } = set.app.endpoint ?? {};
  const pod = `${set.name}-${set.startOrdinal}`;
  const file = quote(`${set.name}.snap`);
  const exec = shellCommand`kubectl -n ${set.namespace} exec ${pod} -c ${container} --`;
  return [
    execConsul(subject, `snapshot save /tmp/${file}`),
    `${exec} cat /tmp/${file} > ${file}`,
    `${exec} rm /tmp/${file}`,
  ];
}

/**
 * Runs the new CronJob immediately, so the recommendation is cleared only once
 * a snapshot exists.
 */
function commandsAfter({ set }: AdviceCase, jobName: string): string[] {
  const job = quote(jobName);
  const kubectl = shellCommand`kubectl -n ${set.namespace}`;
  return [
    `${kubectl} create job ${job}-first --from=cronjob/${job}`,
    `${kubectl} wait job/${job}-first --for=condition=complete --timeout=5m && ${annotateCommand(set, `${ANNOTATION_SNAPSHOTS}=cronjob/${job}`)}`,
  ];
}

/** Backups are enabled for the app, so one annotation fixes it. */
function noSchedule({
  set,
  name,
  source,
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
    ...(source?.tool === 'Helm' && {
      where: 'On the StatefulSet. Helm keeps an added annotation.',
    }),
    commands: [annotateCommand(set, `${ANNOTATION_BACKUP_SCHEDULE}=1h`)],
  };
}

/**
 * Nothing is known to take snapshots of this Consul cluster.
 * Source: https://developer.hashicorp.com/consul/commands/snapshot
 */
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
      ? 'This CronJob saves one snapshot a day to a PVC and keeps the last seven; copy them from there. With ACLs, put a management token in the Secret that the CronJob references.'
      : 'With ACLs, a snapshot requires a management token in CONSUL_HTTP_TOKEN.';
    return {
      severity: 'medium',
      sentence:
        'No backup tool was found: no container in the pods takes snapshots. External tools are not detected.',
      risk: 'Without a snapshot, data that is deleted by mistake or lost with all servers is lost permanently.',
      remedy: `Take snapshots regularly and store them securely outside the cluster: they contain all keys and tokens. ${how} Name your backup tool in the StatefulSet's annotation ${ANNOTATION_SNAPSHOTS}.`,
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
