/** How validation, admission plugins, policies and webhooks word a rejection. */
const REJECTION =
  /is forbidden: |denied (the )?request|(Pod|StatefulSet\.apps) "[^"]*" is invalid/;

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

/** How rules word a rejection that depends on who sends the request. */
const ABOUT_THE_SENDER = [
  /system:serviceaccount:|statefulset-controller|controller-manager/,
  /\b(created|managed) (only )?(by|through|via) ([\w-]+ ){0,2}controllers?\b/i,
  /\bcreat\w+ (\w+ ){0,2}(directly|manually|by hand)\b|\b(direct|manual)(ly)? (\w+ )?creat/i,
  /\bonly\b[^.]{1,80}\b(may|can|allowed to) create\b/i,
  /\b(users?|service ?accounts?|you)\b[^.]{0,80}(not (allowed|permitted|authorized) to|may not|cannot) create\b/i,
  /cannot set (blockOwnerDeletion|an ownerRef)/,
];

/** Whether a controller of Kubernetes may be admitted although a dry run got this rejection. */
export function isAboutSender(message: string): boolean {
  // The names of the object and of the rule say nothing about the cause.
  const cause = message.replace(
    /^.*?denied (the )?request|^.*?is forbidden: /s,
    '',
  );
  return (
    !cause.includes('violates PodSecurity') &&
    ABOUT_THE_SENDER.some(it => it.test(cause))
  );
}
