import { createHash, timingSafeEqual } from 'node:crypto';
import { createServer, request as requestHttp } from 'node:http';
import { request as requestHttps } from 'node:https';
import { keptAgents } from './keptAgents.mjs';
import { whyRefused } from './whyRefused.mjs';

/** Of the caller's headers, only these reach the API server. */
const PASSED_HEADERS = ['accept', 'user-agent'];

const DROPPED_ANSWER_HEADERS = new Set([
  'connection',
  'keep-alive',
  'transfer-encoding',
]);

/** Certificate errors that a different CA would not fix. */
const OWN_FAULTS = new Set([
  'CERT_HAS_EXPIRED',
  'ERR_TLS_CERT_ALTNAME_INVALID',
]);

const digest = text => createHash('sha256').update(text).digest();

function hasToken(request, token) {
  const given = request.headers.authorization ?? '';
  return timingSafeEqual(digest(given), digest(`Bearer ${token}`));
}

/** The caller's role, by its token, or `undefined` for an unknown token. */
function roleOf(request, tokens) {
  if (hasToken(request, tokens.probe)) return 'probe';
  return hasToken(request, tokens.read) ? 'read' : undefined;
}

function refuse(response, code, reason, message) {
  response.writeHead(code, { 'content-type': 'application/json' });
  response.end(
    JSON.stringify({
      kind: 'Status',
      apiVersion: 'v1',
      metadata: {},
      status: 'Failure',
      message,
      reason,
      code,
    }),
  );
}

/** Explains why the API server did not respond. */
function whyNoAnswer({ context, server }, { socket }, { code, message }) {
  // A socket keeps the code of the error for which it refused a certificate.
  const isUntrusted = Boolean(code) && socket?.authorizationError === code;
  if (!isUntrusted) {
    return `The API server at ${server.host} cannot be reached: ${message}`;
  }
  const advice = OWN_FAULTS.has(code)
    ? ''
    : `; check the certificate authority that the kubeconfig's context "${context}" names`;
  return `The certificate of the API server at ${server.host} is not trusted (${message})${advice}.`;
}

async function forward({ context, agents }, request, response, isRepeat) {
  const { kubeConfig, server, headers, plugin } = context;
  const options = { headers: { ...headers } };
  await kubeConfig.applyToHTTPSOptions(options);
  // A login may take longer than the caller waits.
  if (response.destroyed) return;
  for (const name of PASSED_HEADERS) {
    const value = request.headers[name];
    if (value !== undefined) options.headers[name] = value;
  }
  const send = server.protocol === 'https:' ? requestHttps : requestHttp;
  const upstream = send({
    ...options,
    agent: agents.get(options),
    method: request.method,
    hostname: server.hostname.replace(/^\[|\]$/g, ''),
    port: server.port || undefined,
    path: server.pathname.replace(/\/$/, '') + request.url,
  });
  response.on('close', () => upstream.destroy());
  upstream.on('error', error => {
    // An idle connection may be closed by the API server just as it is used again.
    const isIdleClose = upstream.reusedSocket && error.code === 'ECONNRESET';
    if (response.headersSent) response.destroy();
    else if (isIdleClose && !isRepeat && !response.destroyed) {
      forwardOrRefuse({ context, agents }, request, response, true);
    } else {
      refuse(
        response,
        503,
        'ServiceUnavailable',
        whyNoAnswer(context, upstream, error),
      );
    }
  });
  upstream.on('response', answer => {
    if (answer.statusCode === 401) plugin?.forget();
    const passed = Object.entries(answer.headers).filter(
      ([name]) => !DROPPED_ANSWER_HEADERS.has(name),
    );
    response.writeHead(answer.statusCode, Object.fromEntries(passed));
    response.flushHeaders();
    answer.on('error', () => response.destroy());
    answer.pipe(response);
  });
  upstream.end();
}

function forwardOrRefuse(target, request, response, isRepeat = false) {
  forward(target, request, response, isRepeat).catch(error =>
    refuse(
      response,
      401,
      'Unauthorized',
      `Cannot get a credential for the kubeconfig context "${target.context.context}": ${error.message}`,
    ),
  );
}

/**
 * Starts a read-only loopback proxy for one context and returns its URL.
 * `tokens.read` reads objects with the context's permissions. `tokens.probe`
 * can also query pods.
 */
export function startProxy(context, tokens) {
  const target = { context, agents: keptAgents() };
  const server = createServer((request, response) => {
    const role = roleOf(request, tokens);
    if (!role) {
      refuse(
        response,
        401,
        'Unauthorized',
        'This proxy serves Backstage only.',
      );
      return;
    }
    const refusal = whyRefused({
      role,
      method: request.method,
      pathname: request.url.split('?')[0],
    });
    if (refusal) {
      refuse(response, 405, 'MethodNotAllowed', refusal);
      return;
    }
    forwardOrRefuse(target, request, response);
  });
  server.on('upgrade', (_, socket) => {
    const sentence =
      'This proxy is read-only: exec, attach and port-forward are not allowed.';
    socket.end(
      `HTTP/1.1 405 Method Not Allowed\r\nConnection: close\r\nContent-Type: text/plain\r\nContent-Length: ${sentence.length}\r\n\r\n${sentence}`,
    );
  });
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(0, '127.0.0.1', () => {
      server.unref();
      resolve({
        url: `http://127.0.0.1:${server.address().port}`,
        close: () => {
          server.close();
          target.agents.close();
        },
      });
    });
  });
}
