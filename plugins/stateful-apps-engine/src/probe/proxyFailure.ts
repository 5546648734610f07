import {
  asRecord,
  asSentence,
  cleanText,
  CONNECT,
  ProbeError,
  ProbeErrorKind,
} from '../common';

/** Decodes a body as UTF-8. Invalid bytes become U+FFFD. */
export function bodyText(body: Uint8Array | string): string {
  return typeof body === 'string' ? body : new TextDecoder().decode(body);
}

const TLS_PATTERN =
  /\btls: |x509: |HTTP request to an HTTPS server|HTTP response to HTTPS client/;
const TIMEOUT_PATTERN = /timeout|deadline exceeded|timed out/i;
const REFUSED_PATTERN = /connection refused/;

function kubernetesStatus(text: string): string | undefined {
  if (!text.startsWith('{')) return undefined;
  try {
    const status = asRecord(JSON.parse(text));
    return status?.kind === 'Status' && typeof status.message === 'string'
      ? status.message
      : undefined;
  } catch {
    return undefined;
  }
}

function classify(status: number, message: string): ProbeErrorKind {
  if (TLS_PATTERN.test(message)) return 'tls';
  if (status === 403) return 'forbidden';
  if (status === 504 || TIMEOUT_PATTERN.test(message)) return 'timeout';
  if (REFUSED_PATTERN.test(message)) return 'refused';
  return 'unreachable';
}

const NEXT_STEPS: Partial<Record<ProbeErrorKind, string>> = {
  tls: 'Check whether the port uses HTTP or HTTPS.',
  forbidden: `Grant get on pods/proxy to the probe ServiceAccount: run "${CONNECT} --cluster <cluster> --add --namespaces <namespace> --apply".`,
  timeout: 'The address does not respond. Check the pod and its node.',
  refused:
    'Nothing listens on that port. Check the port and the app’s bind address.',
  unreachable: 'Check the pod and its events.',
};

/**
 * Recognizes an error from the Kubernetes API server's proxy (no such pod,
 * connection refused, forbidden).
 *
 * @returns `undefined` if the response came from the member itself.
 */
export function readProxyFailure(
  endpoint: string,
  status: number,
  text: string,
): ProbeError | undefined {
  const message =
    kubernetesStatus(text) ??
    (status >= 400 && TLS_PATTERN.test(text) ? text : undefined);
  // A 401 is not a proxy failure: the gateway reports a rejected credential
  // itself.
  if (message === undefined || status < 400 || status === 401) return undefined;
  const kind = classify(status, message);
  const detail = asSentence(cleanText(message, 200));
  return {
    kind,
    endpoint,
    message: `${endpoint} did not reach the pod: ${detail} ${NEXT_STEPS[kind]}`,
  };
}
