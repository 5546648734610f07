import { bringsLossBack } from '../../../backups/loss';
import {
  asStatement,
  BackupManifest,
  CodedPlan,
  ConsulProbe,
  describeBackupTime,
  describeSelection,
  formatAppName,
  inPresent,
  RepairPlan,
  RestoreRequest,
  RunStatement,
  statement,
} from '../../../common';
import { describeFederation } from './checkFederation';
import { isPartial } from './restoreSteps';

/** The backup to restore, with the facts that a plan does not store. */
export type Backup = NonNullable<RepairPlan['backup']> & {
  /** Each owner of the app owned its source, so its origin needs no confirmation. */
  hasSameOwners?: boolean;
  /** Its file was found to be cut short or altered when it was last read. */
  isDamaged?: boolean;
  /** The app's own backups, newest first, which show what data it should have. */
  ownBackups?: readonly BackupManifest[];
};

/** What a plan and its result say if the backup does not end the open loss. */
export const LOSS_STAYS = {
  expected: undefined,
  other:
    'The backup holds other data than the app lost. The data loss status stays until you restore the lost data or accept the loss.',
  unknown:
    'It is unknown whether the backup has the lost data. If the data loss status stays, check the data, then accept the loss or restore another backup.',
};

/** The loss that a user accepts before a restore. */
export function describeLoss(
  request: RestoreRequest,
  backup: Backup,
  servers: ConsulProbe[],
  hasFollowUp: boolean,
): Pick<CodedPlan, 'loss' | 'codes'> {
  const losses = [
    statement('replaced', {
      what: describeSelection(request),
      time: describeBackupTime(backup),
    }),
    ...(isPartial(request)
      ? [
          request.prefix?.endsWith('/') === false && statement('siblings'),
          statement('keys'),
        ]
      : [
          statement('records'),
          statement('side-effects'),
          ...describeDifferences(backup, servers[0]),
          describeFederation(backup, servers),
          Boolean(backup.counts?.authMethods) &&
            !hasFollowUp &&
            statement('auth-methods'),
        ]),
    backup.trigger === 'quorum-lost' &&
      'The backup was taken without a leader and can lack the last writes.',
    backup.afterLossAt !== undefined &&
      `The backup was taken after the data loss of ${backup.afterLossAt} and lacks the lost data.`,
    bringsLossBack(backup) && !isPartial(request) && statement('loss-returns'),
    !bringsLossBack(backup) &&
      !isPartial(request) &&
      LOSS_STAYS[backup.holds ?? 'expected'],
    backup.isForeign &&
      `The backup belongs to another app${backup.hasSameOwners ? '' : ' or owner'}: ${formatAppName(backup.app)}.`,
    statement(request.safetyBackup === 'skip' ? 'no-undo' : 'undo'),
  ].flatMap(it => (it ? asStatement(it) : []));
  const loss = {
    sentence: losses.map(inPresent).join(' '),
    atLeast: 0,
    ...(backup.isForeign && !backup.hasSameOwners && { isForeignBackup: true }),
  };
  return { loss, codes: { losses } };
}

function describeDifferences(
  { consul }: Backup,
  server: ConsulProbe | undefined,
): Array<RunStatement | string | false | undefined> {
  const { datacenter, config } = server ?? {};
  return [
    config?.acl &&
      statement(consul.acl === false ? 'all-tokens' : 'new-tokens'),
    consul.datacenter &&
      datacenter &&
      consul.datacenter !== datacenter &&
      `The backup is from datacenter ${consul.datacenter}, but this cluster is ${datacenter}.`,
  ];
}
