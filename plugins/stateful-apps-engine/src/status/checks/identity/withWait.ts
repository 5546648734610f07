import { asSentence, WaitView, wholeSeconds } from '../../../common';
import { nextStep } from '../../nextStep';
import { messageEvidence, quoteDriver } from '../../waits/events';
import { findWait } from '../../waits/findWait';
import { isLasting, Wait, WAITS } from '../../waits/WAITS';
import { returnMode } from '../consul/memberFailureModes';
import { IdentityCheck, IdentityVerdict } from '../IdentityCheck';
import { ReplicaReason } from '../ReplicaReason';

const REASONS: Record<WaitView['for'], ReplicaReason> = {
  node: 'WaitingForNode',
  provisioner: 'WaitingForProvisioner',
  attachment: 'WaitingForAttachment',
  restore: 'WaitingForRestore',
};

const instant = (ms: number) => wholeSeconds(new Date(ms).toISOString());

/** Says why an autoscaler no longer helps. The checks of volumes quote their own sources. */
function afterNodeWait(verdict: IdentityVerdict, wait: Wait): IdentityVerdict {
  const why = wait.isAbandoned
    ? `The autoscaler adds no node: ${asSentence(quoteDriver(wait.event.message))}`
    : `The node that an autoscaler announced has not come within ${WAITS.node.limitMs / 60_000} minutes.`;
  return {
    ...verdict,
    sentence: `${asSentence(verdict.sentence)} ${why}`,
    evidence: [...verdict.evidence, ...messageEvidence(wait.event)],
  };
}

/** Replaces what a check finds about a pending pod while an announced wait explains it. */
export function withWait(check: IdentityCheck): IdentityCheck {
  return item => {
    const { context, slot } = item;
    const verdict = check(item);
    const wait = verdict && findWait(slot.pod, context.inputs, context.now);
    if (!wait) return verdict;
    if (!isLasting(wait, context.now))
      return wait.for === 'node' ? afterNodeWait(verdict, wait) : verdict;
    const { usualMs, limitMs, sentence, outlook } = WAITS[wait.for];
    const since = instant(wait.since);
    return {
      state: 'healing',
      mode: returnMode(item),
      reason: REASONS[wait.for],
      sentence,
      wait: { for: wait.for, since, until: instant(wait.since + limitMs) },
      ...(verdict.state === 'needs-person' && { excusedMode: verdict.mode }),
      next: nextStep(`Waiting helps: ${outlook}.`, since, usualMs),
      evidence: messageEvidence(wait.event),
    };
  };
}
