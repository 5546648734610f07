import {
  annotateCommand,
  ANNOTATION_BACKUP_SCHEDULE,
  quote,
  shellCommand,
} from '../../common';
import { evidence } from '../../status/evidence';
import { hasLostData } from '../../status/losses/openLoss';
import { isNotSchedulable, protectionOf } from '../../protection/protectionOf';
import { annotatedSchedule } from '../../protection/sources/ownSchedule';
import { AdviceCase, AdviceCheck, AdviceFinding } from '../AdviceCheck';
import { execConsul } from '../consul/execConsul';

/** Saves one snapshot of Consul to the operator's computer. */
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

function remedyOf(
  subject: AdviceCase,
): Pick<AdviceFinding, 'remedy' | 'where' | 'commands' | 'requests'> {
  const { context, set, kind, source } = subject;
  const isConsul = kind === 'consul';
  const { code } = protectionOf(context);
  if (code === 'ToolFailing' || code === 'ToolIdle') {
    return {
      remedy: "Fix the cause. The tool's next run then protects the data.",
      where: "In the backup tool, or in the app's manifest.",
    };
  }
  if (code === 'ScheduleFailing') {
    return {
      remedy: 'Fix the cause. A failed run is retried automatically.',
      where: "In the app's schedule, or in the storage that it saves to.",
    };
  }
  if (code === 'LocalOnly') {
    return {
      remedy: 'Keep the schedule, and add a copy that survives that loss.',
      where: "In the cluster's storage, or in the app's own backup tool.",
    };
  }
  if (isNotSchedulable(context)) {
    return {
      remedy: `Fix that, and set a schedule. Until then, ${
        isConsul
          ? 'save snapshots with these commands, and store them securely: they contain all keys and tokens. With ACLs, put a management token in CONSUL_HTTP_TOKEN.'
          : "back the data up with the app's own tools."
      }`,
      ...(isConsul && { commands: commandsByHand(subject) }),
    };
  }
  const schedule = isConsul ? '1h' : '0 3 * * *';
  return {
    remedy: `The annotation ${ANNOTATION_BACKUP_SCHEDULE} on the StatefulSet takes an interval or a cron expression. No pod restarts. If the data needs no protection, set it to off.`,
    ...(source?.tool === 'Operator' && {
      where:
        "On the StatefulSet. If the operator removes the annotation, set it in the operator's resource.",
    }),
    ...(source?.tool === 'Helm' && {
      where: 'On the StatefulSet. Helm keeps an added annotation.',
    }),
    commands: [
      annotateCommand(set, quote(`${ANNOTATION_BACKUP_SCHEDULE}=${schedule}`)),
    ],
    requests: [{ repair: 'set-schedule', schedule }],
  };
}

/** Nothing saves the app's data regularly. */
export const noBackup: AdviceCheck = {
  reason: 'NoBackup',
  check(subject) {
    const { context, name } = subject;
    const { state, reason, newestAt } = protectionOf(context);
    // `VolumeLost` or the status has the remedy.
    if (hasLostData(context) && state === 'failing') return undefined;
    if (state === 'unknown') return { notChecked: reason };
    if (state === 'protected' || state === 'no-data') return undefined;
    if (annotatedSchedule(context) === 'off') return undefined;
    return {
      severity: 'medium',
      sentence: `The data is not protected. ${reason}`,
      risk: 'Data that is deleted by mistake or lost with its volumes is lost permanently. Replicas are no backup, because they copy a deletion.',
      evidence: [
        evidence(
          name,
          'newest backup or snapshot',
          newestAt ?? 'none is known',
        ),
      ],
      ...remedyOf(subject),
    };
  },
};
