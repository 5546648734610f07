import { ChildProcess } from 'node:child_process';
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startChild, stopChild } from '../../scripts/lib/children.mjs';
import { freePort } from '../../scripts/lib/ports.mjs';
import { Kubectl } from '../real-cluster/cluster/Kubectl';
import { eventually, Final } from '../real-cluster/settle';

const START_MS = 180_000;

/** etcd, the API server and the controller manager on loopback. They stop with `stopAll`. */
export class ControlPlane {
  /** The administrator's kubectl. */
  readonly kubectl: Kubectl;
  #apiServer?: ChildProcess;

  /** @param directory - Receives the data, the keys and each program's log. */
  static async start(directory: string): Promise<ControlPlane> {
    const etcd = `http://127.0.0.1:${await freePort()}`;
    const plane = new ControlPlane(directory, etcd, await freePort());
    const peer = `http://127.0.0.1:${await freePort()}`;
    plane.#writeCredentials();
    plane.#start('etcd', {
      'data-dir': join(directory, 'etcd'),
      'listen-client-urls': etcd,
      'advertise-client-urls': etcd,
      'listen-peer-urls': peer,
    });
    await plane.startApiServer();
    plane.#start('kube-controller-manager', {
      kubeconfig: plane.kubectl.kubeconfig,
      'service-account-private-key-file': plane.#signingKey,
      'root-ca-file': plane.#certificate,
      'secure-port': 0,
      'leader-elect': false,
      // Without heartbeats, this controller would mark every node as failed.
      controllers: '*,-node-lifecycle-controller',
      // Its default is a folder that only root can create.
      'flex-volume-plugin-dir': join(directory, 'flex'),
    });
    return plane;
  }

  private constructor(
    private readonly directory: string,
    private readonly etcd: string,
    private readonly port: number,
  ) {
    this.kubectl = new Kubectl('kubectl', join(directory, 'kubeconfig'));
  }

  async startApiServer(): Promise<void> {
    const child = this.#start('kube-apiserver', {
      'etcd-servers': this.etcd,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'secure-port': this.port,
      'cert-dir': this.directory,
      'token-auth-file': join(this.directory, 'tokens.csv'),
      'authorization-mode': 'RBAC',
      'service-account-issuer': 'https://kubernetes.default.svc',
      'service-account-key-file': this.#signingKey,
      'service-account-signing-key-file': this.#signingKey,
      'service-cluster-ip-range': '10.0.0.0/24',
      // An endpoint must not have a loopback address.
      'endpoint-reconciler-type': 'none',
      // Only the node lifecycle controller would remove this plugin's taint.
      'disable-admission-plugins': 'TaintNodesByCondition',
    });
    this.#apiServer = child;
    await eventually(START_MS, async () => {
      if (child.exitCode !== null)
        throw new Final(new Error('kube-apiserver has exited.'));
      await this.kubectl.run(['get', '--raw', '/readyz']);
    });
  }

  /** A graceful stop would wait a minute for the open watches. */
  async killApiServer(): Promise<void> {
    this.#apiServer?.kill('SIGKILL');
    await stopChild(this.#apiServer);
  }

  get #signingKey(): string {
    return join(this.directory, 'service-account.key');
  }

  /** The API server writes it at its first start, with its own CA. */
  get #certificate(): string {
    return join(this.directory, 'apiserver.crt');
  }

  #writeCredentials(): void {
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    writeFileSync(
      this.#signingKey,
      privateKey.export({ type: 'pkcs8', format: 'pem' }),
    );
    const token = randomBytes(24).toString('hex');
    writeFileSync(
      join(this.directory, 'tokens.csv'),
      `${token},admin,admin,system:masters\n`,
    );
    const name = 'loopback';
    const cluster = {
      server: `https://127.0.0.1:${this.port}`,
      'certificate-authority': this.#certificate,
    };
    writeFileSync(
      this.kubectl.kubeconfig,
      JSON.stringify({
        apiVersion: 'v1',
        kind: 'Config',
        clusters: [{ name, cluster }],
        users: [{ name, user: { token } }],
        contexts: [{ name, context: { cluster: name, user: name } }],
        'current-context': name,
      }),
    );
  }

  #start(program: string, flags: Record<string, unknown>): ChildProcess {
    const log = openSync(join(this.directory, `${program}.log`), 'a');
    return startChild(
      program,
      Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`),
      { stdio: ['ignore', log, log], patienceMs: 1_000 },
    );
  }
}
