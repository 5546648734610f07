/** How the API server introduces the message of a policy or a webhook. */
const DENIAL = /denied (?:the )?request/;

/** How validation and admission plugins word a rejection. */
const REJECTION = /is forbidden: |(Pod|StatefulSet\.apps) "[^"]*" is invalid/;

/** Admission itself is failing. It rejects every pod meanwhile, and often recovers. */
const OUTAGE = /failed calling webhook|status unknown for quota/;

/** Refusals of the credential or of the dry run, which the controller would not get. */
const NOT_ABOUT_THE_POD = /cannot \w+ resource|does not support dry run/;

/**
 * What the error of a dry run says about the pods that the controller creates.
 *
 * @param createsAccount - Whether the request has yet to create the pods' ServiceAccount.
 * @internal
 */
export function classifyAdmission(
  message: string,
  createsAccount = false,
): 'rejected' | 'unknown' {
  if (isPolicyDenial(message)) return 'rejected';
  const isUnrelated =
    NOT_ABOUT_THE_POD.test(message) ||
    (createsAccount && message.includes('error looking up service account'));
  return !isUnrelated && (REJECTION.test(message) || OUTAGE.test(message))
    ? 'rejected'
    : 'unknown';
}

/** Whether a rejection can end without a change to the pod. */
export function isAdmissionOutage(message: string): boolean {
  return OUTAGE.test(message) && !isPolicyDenial(message);
}

/** Whether a policy or a webhook has rejected the write. Only its author knows why. */
export function isPolicyDenial(message: string): boolean {
  return DENIAL.test(message);
}

/** Whether a ResourceQuota has rejected the write. */
export function isQuotaExceeded(message: string): boolean {
  return message.includes('exceeded quota');
}

/** The fix for a policy that rejects the dry run of a controller's write, but not the controller. */
export const NAME_THE_POLICY =
  'If the rule concerns only who sends the request, an administrator can add it to statefulApps.senderOnlyPolicies.';

/** Whether one of these policies or webhooks has rejected the write. */
export function isDeniedBy(
  message: string,
  names: readonly string[] = [],
): boolean {
  // The API server names the rule first. What follows is the rule's own text.
  const [source, text] = message.split(DENIAL);
  return (
    text !== undefined &&
    names.some(
      name =>
        source.includes(`Policy '${name}'`) ||
        source.includes(`webhook "${name}"`),
    )
  );
}
