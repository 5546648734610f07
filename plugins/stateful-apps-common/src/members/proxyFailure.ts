import { asRecord, asSentence } from '../lib/json';
import { cleanText } from '../lib/text';
import { ProbeError, ProbeErrorKind } from '../model';

/** A body as text; bytes are taken for UTF-8, wrong ones become U+FFFD. @internal */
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
  tls: 'Check whether the port speaks http or https.',
  forbidden: 'Grant get on pods/proxy to the credential that probes.',
  timeout: 'The address does not answer; look at the pod and its node.',
  refused:
    'Nothing listens on that port; check the port and the address that the app listens on.',
  unreachable: 'Look at the pod and its events.',
};

/**
 * Tells an answer that the Kubernetes API server gave in a member's place (no
 * such pod, nothing listens, not allowed) from one of the member's own.
 *
 * @returns `undefined` where the member itself answered.
 * @internal
 */
export function readProxyFailure(
  endpoint: string,
  status: number,
  text: string,
): ProbeError | undefined {
  const message =
    kubernetesStatus(text) ??
    (status >= 400 && TLS_PATTERN.test(text) ? text : undefined);
  // A rejected credential is an error of the gateway's, never an answer.
  if (message === undefined || status < 400 || status === 401) return undefined;
  const kind = classify(status, message);
  const said = asSentence(cleanText(message, 200));
  return {
    kind,
    endpoint,
    message: `${endpoint} did not reach the member: ${said} ${NEXT_STEPS[kind]}`,
  };
}
