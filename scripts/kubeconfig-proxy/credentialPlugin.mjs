import { execFile } from 'node:child_process';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { pluginInfo } from './pluginInfo.mjs';

/**
 * Time for a browser login. All requests wait for it, even if the login was
 * abandoned.
 */
const LOGIN_MS = 120_000;

async function runPlugin(folder, exec, cluster) {
  const { command, args, env } = exec;
  const program = command.includes('/') ? resolve(folder, command) : command;
  const running = promisify(execFile)(program, args ?? [], {
    timeout: LOGIN_MS,
    env: {
      ...process.env,
      ...Object.fromEntries(
        (env ?? []).map(({ name, value }) => [name, value]),
      ),
      KUBERNETES_EXEC_INFO: pluginInfo(folder, exec, cluster),
    },
  });
  // Close stdin, so that a prompt fails instead of hanging.
  running.child.stdin.end();
  const { stdout } = await running.catch(({ stderr, code, killed }) => {
    if (killed)
      throw new Error(`${command} timed out after ${LOGIN_MS / 1000} s`);
    // The original message includes the arguments, which may be secrets.
    throw new Error(stderr?.trim() || `${command} failed with ${code}`);
  });
  try {
    const { status } = JSON.parse(stdout);
    return { ...status, expires: Date.parse(status.expirationTimestamp) };
  } catch {
    // The parser's message would quote the output, which may be a secret.
    throw new Error(`${command} printed no ExecCredential`);
  }
}

/**
 * A client-node authenticator that runs a credential plugin as kubectl does:
 * once for all waiting requests, caching the result until it expires or is
 * rejected. client-node's own authenticator may run it for every request.
 *
 * @param folder - the kubeconfig's folder, for relative paths.
 */
export function credentialPlugin(folder, exec, cluster) {
  let kept;
  let running;
  return {
    isAuthProvider: () => true,
    async applyAuthentication(_user, options) {
      if (!kept || kept.expires <= Date.now()) {
        running ??= runPlugin(folder, exec, cluster).finally(() => {
          running = undefined;
        });
        kept = await running;
      }
      if (kept.token) options.headers.Authorization = `Bearer ${kept.token}`;
      if (kept.clientCertificateData) {
        options.cert = kept.clientCertificateData;
        options.key = kept.clientKeyData;
      }
    },
    forget() {
      kept = undefined;
    },
  };
}
