import { AssessContext, IdentitySlot } from '../context';
import { observeAgent } from '../observed/observeAgent';

/**
 * What one `retry-join` entry points at.
 *
 * - `pod`, `service`: one replica of this StatefulSet, or its governing Service.
 * - `misnamed`: one of its replicas, by a name that cluster DNS does not have.
 * - `discovery`: pods that `provider=k8s` finds.
 * - `outside`: any other host.
 * - `unknown`: a variable, a template or a cloud provider.
 */
export interface JoinTarget {
  address: string;
  type: 'pod' | 'service' | 'misnamed' | 'discovery' | 'outside' | 'unknown';
  /** The replica's name, for `pod` and `misnamed`. */
  pod?: string;
}

function classify({ set, slots }: AssessContext, address: string): JoinTarget {
  if (address.includes('provider=')) {
    return {
      address,
      type: /provider=["']?k8s\b/.test(address) ? 'discovery' : 'unknown',
    };
  }
  const host = address
    .trim()
    .toLowerCase()
    .replace(/:\d+$/, '')
    .replace(/\.$/, '');
  const [first, second, third] = host.split('.');
  if (/[${ ]/.test(first)) return { address, type: 'unknown' };
  const fits = (label: string | undefined, wanted: string | undefined) =>
    label === undefined || label === wanted || label.includes('$');
  if (first === set.serviceName && fits(second, set.namespace)) {
    return { address, type: 'service' };
  }
  const pod = slots.find(({ name }) => name === first)?.name;
  // The same pod name in another namespace or domain can be a real server.
  if (!pod || !fits(third, set.namespace)) return { address, type: 'outside' };
  const isNamed = second !== undefined && fits(second, set.serviceName);
  return { address, type: isNamed ? 'pod' : 'misnamed', pod };
}

/**
 * The `retry-join` entries of a server, as it reports them, else as the pod
 * template has them.
 *
 * @param slot - default: any server of the current revision.
 * @returns `undefined` if they are not known.
 */
export function joinTargets(
  context: AssessContext,
  slot?: IdentitySlot,
): JoinTarget[] | undefined {
  const { inputs, slots, set } = context;
  const { updateRevision } = set.status;
  const reported = (slot ? [slot] : slots)
    .flatMap(each => observeAgent(inputs, each) ?? [])
    .filter(
      ({ revision = updateRevision }) => slot || revision === updateRevision,
    )
    .flatMap(({ config }) =>
      config?.retryJoinAddresses ? [config.retryJoinAddresses] : [],
    );
  if (reported.length > 0) {
    return [...new Set(reported.flat())].map(it => classify(context, it));
  }
  const stated = set.app.settings.find(({ name }) => name === 'retry-join');
  if (!stated) return undefined;
  // The setting shows only the first entry, and unread files can add more.
  const [first, more] = stated.value.split(/ and (?=\d+ more$)/);
  const isPartial = more !== undefined || set.app.consul?.unread.length !== 0;
  return [
    classify(context, first),
    ...(isPartial
      ? [{ address: more ?? 'possibly more', type: 'unknown' as const }]
      : []),
  ];
}

/** The `retry-join` hosts that are not part of this StatefulSet. */
export function outsideJoins(context: AssessContext): string[] {
  return (joinTargets(context) ?? [])
    .filter(({ type }) => type === 'outside')
    .map(({ address }) => address);
}

/** The `retry-join` value that finds every replica. */
export function joinFix({ set }: AssessContext): string {
  return set.serviceName
    ? `Add -retry-join=${set.serviceName}.${set.namespace}.svc, the headless Service, to the servers.`
    : 'Create a headless Service for the pods, and add its name to retry-join.';
}
