import { isAdmissionOutage } from '../../kubernetes/admission';
import { AppOptions, PreflightFinding } from '../../model';
import { grantFix } from '../../setup/grantFix';
import { isUnprivileged } from '../consul/layout';
import { addsNoPod, schedulesNoPod } from './changes';
import { AdmissionFacts, PreflightFacts } from './PreflightFacts';

const ENFORCE_LABEL = 'pod-security.kubernetes.io/enforce';
const WARN_LABEL = 'pod-security.kubernetes.io/warn';
const UID_RANGE_ANNOTATION = 'openshift.io/sa.scc.uid-range';

const POD_SECURITY = /violates? PodSecurity/;
const OPENSHIFT_SCC = /security context constraint/;
const QUOTA_EXCEEDED = /exceeded quota/;

const USE_RESTRICTED =
  'Set `podSecurity` to `restricted` ("Pod security" in the form), or choose another namespace.';
const USE_ARBITRARY_UID =
  'Set `podSecurity` to `arbitrary-uid` ("Pod security" in the form).';
const ALLOW_POD_DRY_RUN = `An exact check requires another role in this namespace. ${grantFix(
  'create-preflight',
  {},
)}.`;

function finding(
  level: PreflightFinding['level'],
  sentence: string,
  next?: string,
): PreflightFinding {
  return { check: 'admission', level, sentence, ...(next && { next }) };
}

function fixFor(message: string): string {
  if (OPENSHIFT_SCC.test(message)) return USE_ARBITRARY_UID;
  if (POD_SECURITY.test(message)) return USE_RESTRICTED;
  return 'Change the input to meet this policy (for example `resources` or `image`), or choose another namespace.';
}

function meetsRestricted(options: AppOptions): boolean {
  return options.kind === 'consul'
    ? isUnprivileged(options)
    : options.podSecurity !== undefined;
}

/** The API server ran the pod through its whole admission chain. */
function podFindings(
  facts: PreflightFacts,
  pod: Exclude<AdmissionFacts['pod'], { outcome: 'unknown' }>,
): PreflightFinding[] {
  const { ref, options } = facts.request;
  if (pod.outcome === 'rejected') {
    // A replaced pod frees its share of the quota first; the dry run does not.
    const mayFit = QUOTA_EXCEEDED.test(pod.message) && addsNoPod(facts);
    return [
      finding(
        mayFit ? 'warning' : 'refusal',
        `Namespace ${ref.namespace} rejects a new pod of this app: ${pod.message}`,
        fixFor(pod.message),
      ),
    ];
  }
  if (options.podSecurity === 'arbitrary-uid' && !pod.hasUid) {
    return [unassignedUid(facts, true)];
  }
  return [finding('pass', `Namespace ${ref.namespace} admits the app's pods.`)];
}

/** The default images start as root, which `runAsNonRoot` forbids. Another image may name a user of its own. */
function unassignedUid(
  { request: { ref, options } }: PreflightFacts,
  isCertain: boolean,
): PreflightFinding {
  const startsAsRoot =
    /^(docker\.io\/)?(library\/)?(nginx|hashicorp\/consul)([:@]|$)/.test(
      options.image,
    );
  return finding(
    isCertain && startsAsRoot ? 'refusal' : 'warning',
    `Namespace ${ref.namespace} ${
      isCertain ? 'assigns no UID' : 'is not known to assign a UID'
    } to pods. Without a UID, an image that starts as root does not run with \`arbitrary-uid\`.`,
    'Set `podSecurity` to `restricted`, unless the platform assigns UIDs as OpenShift does.',
  );
}

/**
 * Without a pod dry run, Pod Security shows only as a warning on the
 * StatefulSet. That warning follows the `warn` level, which defaults to the
 * `enforce` level, so the labels determine whether it means a rejection.
 */
function inferredFindings(
  facts: PreflightFacts,
  { statefulSet, labels, annotations }: AdmissionFacts,
): PreflightFinding[] {
  const { ref, options } = facts.request;
  const warnings = 'warnings' in statefulSet ? statefulSet.warnings : undefined;
  const violation = warnings?.find(text => POD_SECURITY.test(text));
  const wasEvaluated =
    warnings && (labels[WARN_LABEL] ?? 'restricted') === 'restricted';
  const violates = wasEvaluated ? violation : !meetsRestricted(options);
  const findings: PreflightFinding[] = [];
  if (labels[ENFORCE_LABEL] === 'restricted' && violates) {
    findings.push(
      finding(
        'refusal',
        `Namespace ${
          ref.namespace
        } enforces Pod Security \`restricted\` and rejects the app's pods${
          violation ? `: they ${violation}` : '.'
        }`,
        USE_RESTRICTED,
      ),
    );
  } else if (violation) {
    findings.push(
      finding(
        'warning',
        `The app's pods ${violation}. They do not start if the cluster enforces this level.`,
        `${USE_RESTRICTED} ${ALLOW_POD_DRY_RUN}`,
      ),
    );
  }
  const isOpenShift = UID_RANGE_ANNOTATION in annotations;
  const isArbitrary = options.podSecurity === 'arbitrary-uid';
  if (isArbitrary && !isOpenShift) findings.push(unassignedUid(facts, false));
  if (isOpenShift && !isArbitrary) {
    findings.push(
      finding(
        'warning',
        `OpenShift assigns the UIDs in namespace ${ref.namespace}. Pods that need root or a fixed UID start only with the anyuid or nonroot SCC.`,
        `${USE_ARBITRARY_UID} ${ALLOW_POD_DRY_RUN}`,
      ),
    );
  }
  return findings;
}

function allFindings(
  facts: PreflightFacts,
  admission: AdmissionFacts,
): PreflightFinding[] {
  const { statefulSet, pod } = admission;
  const [outage] = [pod, statefulSet].flatMap(it =>
    it.outcome === 'rejected' && isAdmissionOutage(it.message)
      ? it.message
      : [],
  );
  // The controller retries, and such a request has always been allowed.
  if (
    outage &&
    (statefulSet.outcome !== 'rejected' ||
      isAdmissionOutage(statefulSet.message))
  ) {
    return [
      finding(
        'warning',
        `The API server rejects new pods at the moment: ${outage}`,
        'Fix that first: a pod that is replaced does not return until then.',
      ),
      ...inferredFindings(facts, admission),
    ];
  }
  if (statefulSet.outcome === 'rejected') {
    return [
      finding(
        'refusal',
        `Namespace ${facts.request.ref.namespace} rejects the StatefulSet: ${statefulSet.message}`,
        fixFor(statefulSet.message),
      ),
    ];
  }
  if (pod.outcome !== 'unknown') return podFindings(facts, pod);
  const findings = inferredFindings(facts, admission);
  if (findings.length > 0 || statefulSet.outcome !== 'unknown') return findings;
  return [
    finding(
      'unknown',
      `Admission could not be checked: ${statefulSet.message}`,
      'If no pod appears, check the events of the StatefulSet.',
    ),
  ];
}

/** What admission control would do with the app's StatefulSet and pods. @internal */
export function admissionFindings(facts: PreflightFacts): PreflightFinding[] {
  if (!facts.admission) return [];
  const findings = allFindings(facts, facts.admission);
  // Running pods are not admitted again, so an earlier request still succeeds.
  if (!schedulesNoPod(facts)) return findings;
  return findings.map(each =>
    each.level === 'refusal' ? { ...each, level: 'warning' } : each,
  );
}
