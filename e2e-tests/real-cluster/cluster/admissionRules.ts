import { Kubectl } from './Kubectl';
import { manifest } from './manifest';

/** The label that pods and PVCs must have. */
export const TEAM_LABEL = 'example.com/team';

interface Rule {
  resource: 'pods' | 'persistentvolumeclaims' | 'services';
  /** Default: `CREATE`. */
  operations?: string[];
  /** The CEL expression that an admitted request meets. */
  expression: string;
  message: string;
  /** A CEL expression for a longer message, which starts with `message`. */
  messageExpression?: string;
  /** Applies only in a namespace that turns it on. */
  isOptIn?: true;
}

const hasLabel = (key: string) =>
  `has(object.metadata.labels) && '${key}' in object.metadata.labels`;

/** Exempts users and Kubernetes' controllers, but not the plugin. */
const IS_TRUSTED =
  "!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.username.contains(':kube-system:')";

const SENDER: Rule = {
  resource: 'pods',
  expression: IS_TRUSTED,
  message: 'Bare pods are not permitted',
  isOptIn: true,
};

/** The rules of a company's cluster. They apply in every namespace of a run that does not turn them off. */
export const RULES = {
  'pod-label': {
    resource: 'pods',
    expression: hasLabel(TEAM_LABEL),
    message: `Pods need the label ${TEAM_LABEL}`,
  },
  'pvc-label': {
    resource: 'persistentvolumeclaims',
    expression: hasLabel(TEAM_LABEL),
    message: `PVCs need the label ${TEAM_LABEL}`,
  },
  probes: {
    resource: 'pods',
    expression:
      '!object.spec.containers.exists(it, !has(it.livenessProbe) && !has(it.readinessProbe))',
    message: 'Containers need a liveness or readiness probe',
  },
  limits: {
    resource: 'pods',
    expression: ['containers', 'initContainers']
      .map(
        list =>
          `(!has(object.spec.${list}) || object.spec.${list}.all(it, has(it.resources.limits) && 'memory' in it.resources.limits))`,
      )
      .join(' && '),
    message: 'Containers need a memory limit',
  },
  owners: {
    resource: 'pods',
    // The garbage collector orphans a pod with an update.
    operations: ['CREATE', 'UPDATE'],
    expression: 'size(object.metadata.?ownerReferences.orValue([])) > 0',
    message: 'Pods need an owner',
  },
  controllers: {
    resource: 'pods',
    expression:
      'object.metadata.?ownerReferences.orValue([]).exists(it, it.?controller.orValue(false))',
    message: 'Pods need a controller',
    isOptIn: true,
  },
  'cost-center': {
    resource: 'persistentvolumeclaims',
    expression: hasLabel('example.com/cost-center'),
    message: 'PVCs need a cost center',
    isOptIn: true,
  },
  'permanent-pvcs': {
    resource: 'persistentvolumeclaims',
    operations: ['DELETE'],
    // Without this exception, an interrupted run could not delete its namespace.
    expression: 'has(namespaceObject.metadata.deletionTimestamp)',
    message: 'PVCs are permanent',
    isOptIn: true,
  },
  sender: SENDER,
  // The stage `policies` lists this one in `senderOnlyPolicies`.
  'sender-named': SENDER,
  // Like GKE Autopilot, it names the sender of a pod that it rejects from anyone.
  'names-requester': {
    resource: 'pods',
    expression:
      "object.metadata.?annotations[?'sidecar.istio.io/inject'].orValue('') == 'false'",
    message: 'The injected container is privileged',
    messageExpression:
      "'The injected container is privileged. Requested by user: ' + request.userInfo.username",
    isOptIn: true,
  },
  'sized-emptydir': {
    resource: 'pods',
    expression:
      'object.spec.?volumes.orValue([]).all(it, !has(it.emptyDir) || has(it.emptyDir.sizeLimit))',
    message: 'An emptyDir needs a sizeLimit',
    isOptIn: true,
  },
  'fixed-services': {
    resource: 'services',
    operations: ['UPDATE'],
    expression: IS_TRUSTED,
    message: 'Services change only through Git',
    isOptIn: true,
  },
} satisfies Record<string, Rule>;

export type RuleName = keyof typeof RULES;
export type RuleStates = Partial<Record<RuleName, 'on' | 'off'>>;

/** For manifests that a test must apply unchanged. */
export const NO_RULES: RuleStates = Object.fromEntries(
  Object.keys(RULES).map(name => [name, 'off']),
);

const switchOf = (name: string) => `rules.example.com/${name}`;

/** Installs each rule as a ValidatingAdmissionPolicy for the namespaces with this prefix. */
export function installRules(kubectl: Kubectl, prefix: string): Promise<void> {
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const objects = Object.entries<Rule>(RULES).flatMap(([name, rule]) => {
    const { resource, operations = ['CREATE'], expression, message } = rule;
    const metadata = { name: `${prefix}-${name}` };
    const isOn = rule.isOptIn
      ? { key: switchOf(name), operator: 'In', values: ['on'] }
      : { key: switchOf(name), operator: 'NotIn', values: ['off'] };
    return [
      {
        apiVersion,
        kind: 'ValidatingAdmissionPolicy',
        metadata,
        spec: {
          matchConstraints: {
            namespaceSelector: { matchExpressions: [isOn] },
            resourceRules: [
              {
                apiGroups: [''],
                apiVersions: ['v1'],
                resources: [resource],
                operations,
              },
            ],
          },
          matchConditions: [
            {
              name: 'this-run',
              expression: `request.namespace.startsWith('${prefix}-')`,
            },
          ],
          validations: [
            { expression, message, messageExpression: rule.messageExpression },
          ],
        },
      },
      {
        apiVersion,
        kind: 'ValidatingAdmissionPolicyBinding',
        metadata,
        spec: { policyName: metadata.name, validationActions: ['Deny'] },
      },
    ];
  });
  return kubectl.apply(manifest(objects));
}

/** Turns rules on or off in one namespace. */
export async function setRules(
  kubectl: Kubectl,
  namespace: string,
  states: RuleStates,
): Promise<void> {
  const labels = Object.entries(states).map(
    ([name, state]) => `${switchOf(name)}=${state}`,
  );
  await kubectl.run([
    'label',
    '--overwrite',
    'namespace',
    namespace,
    ...labels,
  ]);
}
