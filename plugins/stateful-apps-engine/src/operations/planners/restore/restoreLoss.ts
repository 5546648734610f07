import { bringsLossBack } from '../../../backups/loss';
import {
  Backup,
  ConsulProbe,
  describeSiblings,
  formatAppName,
  LossStatement,
  replacement,
  RestoreRequest,
  WORDS,
} from '../../../common';
import { describeFederation } from './checkFederation';
import { isPartial } from './restoreSteps';

/** The loss that a user accepts before a restore. */
export function describeLoss(
  request: RestoreRequest,
  backup: Backup,
  servers: ConsulProbe[],
  hasFollowUp: boolean,
): LossStatement {
  const sentences = [
    replacement(request, backup).before,
    ...(isPartial(request)
      ? [describeSiblings(request), WORDS.keys.before]
      : [
          WORDS.records.before,
          WORDS.sideEffects.before,
          ...describeDifferences(backup, servers[0]),
          describeFederation(backup, servers),
          Boolean(backup.counts?.authMethods) &&
            !hasFollowUp &&
            WORDS.authMethods.before,
        ]),
    backup.trigger === 'quorum-lost' &&
      'The backup was taken without a leader and can lack the last writes.',
    backup.afterLossAt !== undefined &&
      `The backup was taken after the data loss of ${backup.afterLossAt} and lacks the lost data.`,
    bringsLossBack(backup) && !isPartial(request) && WORDS.lossReturns.before,
    backup.isForeign &&
      `The backup belongs to another app or owner: ${formatAppName(backup.app)}.`,
    (request.safetyBackup === 'skip' ? WORDS.noUndo : WORDS.undo).before,
  ];
  return {
    sentence: sentences.filter(Boolean).join(' '),
    atLeast: 0,
    ...(backup.isForeign && { isForeignBackup: true }),
  };
}

function describeDifferences(
  { consul }: Backup,
  server: ConsulProbe | undefined,
): string[] {
  const { datacenter, config } = server ?? {};
  const sentences: string[] = [];
  if (config?.acl) {
    sentences.push(
      consul.acl === false ? WORDS.allTokens.before : WORDS.newTokens.before,
    );
  }
  if (consul.datacenter && datacenter && consul.datacenter !== datacenter) {
    sentences.push(
      `The backup is from datacenter ${consul.datacenter}, but this cluster is ${datacenter}.`,
    );
  }
  return sentences;
}
