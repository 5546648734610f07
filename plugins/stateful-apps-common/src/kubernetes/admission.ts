/** How validation, admission plugins, policies and webhooks word a rejection. */
const REJECTION = /is forbidden: |denied (the )?request|Pod "[^"]*" is invalid/;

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
  const isUnrelated =
    NOT_ABOUT_THE_POD.test(message) ||
    (createsAccount && message.includes('error looking up service account'));
  return !isUnrelated && (REJECTION.test(message) || OUTAGE.test(message))
    ? 'rejected'
    : 'unknown';
}

/** Whether a rejection can end without a change to the pod. @internal */
export function isAdmissionOutage(message: string): boolean {
  return OUTAGE.test(message);
}
