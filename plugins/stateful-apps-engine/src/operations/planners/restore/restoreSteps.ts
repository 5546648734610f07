import {
  describeSelection,
  quote,
  RepairStep,
  RestoreRequest,
  Selection,
  serverPath,
  serverRequestCommand,
} from '../../../common';
import { acceptLossCommand } from '../../../status/acceptedLoss';
import { AssessContext } from '../../../status/context';
import { usesAcls } from '../../steps/aclPermissions';
import {
  consulCli,
  curlWithToken,
  execWithToken,
} from '../shared/consulCommands';

/** Whether a restore changes selected keys only. */
export function isPartial({ keys, prefix }: Selection): boolean {
  return keys !== undefined || prefix !== undefined;
}

const IN_POD = '/tmp/consul.snap';

/** The cleanup depends on the catalog at the time of the restore, which a plan cannot print. */
const BY_HAND =
  'To do this yourself, see dist-packages/docs/backup-restore.md#restore-without-backstage.';

/**
 * The steps of a restore. Their actions name no pod: any server forwards to the
 * leader, so the plan stays valid while a new cluster forms.
 */
export function restoreSteps(
  context: AssessContext,
  request: RestoreRequest,
): RepairStep[] {
  const { set } = context;
  const { backup, keys, prefix } = request;
  const selection = {
    ...(keys && { keys }),
    ...(prefix !== undefined && { prefix }),
  };
  const pod = `${set.name}-${set.startOrdinal}`;
  const consul = consulCli(set);
  const run = (script: string, input?: string) =>
    execWithToken({ context }, pod, script, input);
  const file = quote(`${backup}.snap`);

  const preparation: RepairStep[] = [
    {
      sentence: 'Wait for a leader.',
      commands: [
        `until ${serverRequestCommand(set, pod, 'status/leader')} | grep :; do sleep 2; done`,
      ],
      expects: 'The address of the leader.',
      action: { type: 'await', until: 'leader' },
    },
    {
      sentence: isPartial(request)
        ? 'Verify the backup, and check that every selected key can be written and fits in memory.'
        : 'Verify the backup, and check that Consul can accept it and has the memory for the old and the new data at once.',
      commands: [`tar -tzf ${file}`],
      expects:
        'meta.json, state.bin and SHA256SUMS. To run the commands yourself, download the backup first.',
      action: { type: 'check-restore', backup, ...selection },
    },
  ];
  if (request.safetyBackup !== 'skip') {
    preparation.push({
      sentence: 'Take a safety backup of the current data.',
      commands: [
        `${run(`${consul} snapshot save ${IN_POD} >&2 && cat ${IN_POD} && rm ${IN_POD}`)} > before-restore.snap`,
      ],
      expects: 'A verified backup that undoes the restore.',
      action: { type: 'safety-backup' },
    });
  }
  const verification: RepairStep = {
    sentence: 'Compare the cluster with the backup.',
    commands: [],
    expects: isPartial(request)
      ? 'The selected keys match the backup.'
      : 'Keys, tokens, policies and config entries match the backup.',
    action: { type: 'verify-restore', backup, ...selection },
  };

  if (isPartial(request)) {
    return [
      ...preparation,
      {
        sentence: `Overwrite or delete ${describeSelection(request)} to match the backup.`,
        commands: [],
        expects:
          'Only keys that differ from the backup are written. Keys that are held as locks are left alone.',
        isPointOfNoReturn: true,
        action: { type: 'restore-keys', backup, ...selection },
      },
      verification,
    ];
  }
  const acceptLoss: RepairStep = {
    sentence: 'Clear the data loss status, if the app has one.',
    commands: [acceptLossCommand(set)],
    expects: 'The status is no longer RecreatedEmpty.',
    action: { type: 'accept-loss', setUid: set.uid },
  };
  return [
    ...preparation,
    {
      sentence: 'Replace all data in Consul with the backup.',
      commands: [
        run(
          `cat > ${IN_POD} && ${consul} snapshot restore ${IN_POD} && rm ${IN_POD}`,
          file,
        ),
      ],
      expects: '“Restored snapshot”.',
      isPointOfNoReturn: true,
      action: { type: 'restore-backup', backup },
    },
    verification,
    acceptLoss,
    releaseLocksStep(context, pod, backup),
    {
      sentence:
        "Deregister dead nodes and service instances from Consul's catalog, and reconnect the client agents.",
      commands: [run(`${consul} catalog nodes`), run(`${consul} members`)],
      expects: `Every node with an agent is an alive member at the same address. ${BY_HAND}`,
      action: { type: 'reconcile-nodes', backup },
    },
  ];
}

function releaseLocksStep(
  { set, inputs }: AssessContext,
  pod: string,
  backup: string,
): RepairStep {
  const id = '"${SESSION_ID:?}"';
  // The CLI has no command for sessions, and the API server's proxy does not forward a token.
  const hasAcls = usesAcls(inputs);
  const destroy = quote(serverPath(set, pod, 'session/destroy/'));
  return {
    sentence:
      'Destroy the restored sessions that had ended, to free their locks.',
    commands: hasAcls
      ? [
          curlWithToken('session/list'),
          `${curlWithToken(`session/destroy/${id}`)} -X PUT`,
        ]
      : [
          serverRequestCommand(set, pod, 'session/list'),
          `kubectl replace --raw ${destroy}${id} -f /dev/null`,
        ],
    expects: `Only running clients hold locks. To run the commands yourself, set ${
      hasAcls ? "CONSUL_HTTP_ADDR to a server's URL, and " : ''
    }SESSION_ID to each listed session whose client no longer runs.`,
    action: { type: 'release-locks', backup },
  };
}
