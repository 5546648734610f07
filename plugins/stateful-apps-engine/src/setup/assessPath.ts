import { SetupFailure, SetupPodRequest } from './facts';
import { Finding, OUT_OF_TIME, sentence } from './findings';

const PORT_FORWARD =
  'allow port-forwarding in this namespace with connect --port-forward; see dist-packages/docs/consul-access.md#allow-port-forwarding';

const WORST_FIRST: ReadonlyArray<Finding['status']> = [
  'failed',
  'warning',
  'not-tested',
];

/** Whether requests reach the pods of one namespace. Ports and certificates differ by app, so the worst app counts. */
export function assessPath(requests: SetupPodRequest[]): Finding {
  if (requests.length === 0) {
    return {
      status: 'not-tested',
      message: 'No pod of a Consul or web app is running in this namespace.',
    };
  }
  const appOf = ({ pod }: SetupPodRequest): string => pod.replace(/-\d+$/, '');
  const findings = [...new Set(requests.map(appOf))].map(app =>
    assessApp(requests.filter(request => appOf(request) === app)),
  );
  const [worst = findings[0]] = WORST_FIRST.flatMap(status =>
    findings.filter(finding => finding.status === status),
  );
  return worst;
}

/** One response proves the path to an app. */
function assessApp(requests: SetupPodRequest[]): Finding {
  const answered = requests.filter(({ failure }) => !failure);
  if (answered.length > 0) {
    const { pod, port, tokenFailure } =
      answered.find(it => it.tokenFailure) ?? answered[0];
    const message = `Pod ${pod} responded on port ${port}.`;
    if (!tokenFailure) return { status: 'passed', message };
    return {
      status: 'warning',
      message: `${message} A request that can need an ACL token failed: ${sentence(tokenFailure.message)}`,
      fix:
        tokenFailure.reason === 'forbidden'
          ? `Requests with a token do not use pods/proxy, so ${PORT_FORWARD}.`
          : "Check the app's token and CA in statefulApps.clusters[].consul; see dist-packages/docs/consul-access.md#errors.",
    };
  }
  const { pod, port, failure } =
    requests.find(it => !isInconclusive(it.failure!)) ?? requests[0];
  if (failure!.reason === 'out-of-time') return OUT_OF_TIME;
  const message = `Cannot reach pod ${pod} on port ${port}: ${sentence(failure!.message)}`;
  if (isInconclusive(failure!)) {
    return {
      status: 'not-tested',
      message,
      fix: 'Run the check again when the app is running.',
    };
  }
  return { status: 'failed', message, fix: fixOf(failure!, port) };
}

/** A pod that is gone, or whose server is down, says nothing about the path. */
function isInconclusive({ reason = '', message }: SetupFailure): boolean {
  return (
    ['not-found', 'conflict', 'out-of-time'].includes(reason) ||
    /connection refused/i.test(message)
  );
}

function fixOf({ reason, message }: SetupFailure, port: number): string {
  if (reason === 'forbidden' && !/portforward/.test(message)) {
    return 'Fix the probe RBAC permissions above.';
  }
  if (reason === 'forbidden')
    return `Requests use a tunnel, so ${PORT_FORWARD}.`;
  if (reason === 'unauthorized') return 'Fix the probe credential above.';
  if (reason === 'untrusted' || /\btls: |x509: /.test(message)) {
    return "Check the app's CA and client certificate in statefulApps.clusters[].consul; see dist-packages/docs/consul-access.md#errors.";
  }
  return `If the pod is healthy, allow traffic from the API server to port ${port} in your firewall and NetworkPolicies, or ${PORT_FORWARD}.`;
}
