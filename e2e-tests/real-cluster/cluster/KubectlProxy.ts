import { ChildProcess, spawn } from 'node:child_process';
import { Kubectl } from './Kubectl';

const STARTED = /Starting to serve on (\S+)/;
const LIMIT_MS = 20_000;

/**
 * `kubectl proxy`: the API server over plain HTTP on loopback, for callers that
 * send many requests a second.
 */
export class KubectlProxy {
  static async start(kubectl: Kubectl): Promise<KubectlProxy> {
    const child = spawn(
      kubectl.program,
      ['--kubeconfig', kubectl.kubeconfig, 'proxy', '--port=0'],
      { stdio: ['ignore', 'pipe', 'ignore'] },
    );
    const address = await new Promise<string>((resolve, reject) => {
      const timer = setTimeout(
        () => reject(new Error('kubectl proxy does not start.')),
        LIMIT_MS,
      );
      let said = '';
      child.stdout.on('data', data => {
        said += data;
        const started = STARTED.exec(said);
        if (!started) return;
        clearTimeout(timer);
        resolve(started[1]);
      });
      child.once('exit', () => reject(new Error('kubectl proxy has ended.')));
    });
    return new KubectlProxy(child, `http://${address}`);
  }

  private constructor(
    private readonly child: ChildProcess,
    readonly url: string,
  ) {}

  fetch(path: string, init: RequestInit = {}): Promise<Response> {
    return fetch(`${this.url}${path}`, init);
  }

  stop(): void {
    this.child.kill();
  }
}
