import assert from 'node:assert/strict';
import { mkdir, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { manifest } from '../cluster/manifest';
import { Skip } from '../Report';
import { shell } from '../shell';
import { Manifest } from './SyncedApp';

/** The real Argo CD, through the program that `ARGOCD_DRIVER` names. ../README.md lists its commands. */
export class ArgoCd {
  readonly program: string;
  #repository = '';
  #started?: Promise<string>;
  #pushed: Promise<unknown> = Promise.resolve();

  /** @param namespaces - All that Argo CD may see, because it prunes in each. */
  constructor(private readonly namespaces: string[]) {
    const program = process.env.ARGOCD_DRIVER?.trim() ?? '';
    this.program = program.includes('/') ? resolve(program) : program;
  }

  /** Starts Argo CD unless it runs. Returns its version. */
  start(): Promise<string> {
    if (!this.program) throw new Skip('ARGOCD_DRIVER is not set.');
    const { ARGOCD_VERSION: version } = process.env;
    this.#started ??= this.#run(['up', ...(version ? [version] : [])]).then(
      async path => {
        this.#repository = path.trim();
        return (await this.cli('version', '--client', '--short')).trim();
      },
    );
    return this.#started;
  }

  async stop(): Promise<void> {
    if (!this.#started) return;
    await this.#started.catch(() => {});
    await this.#run(['down']);
  }

  cli(...args: string[]): Promise<string> {
    return this.#run(['cli', ...args]);
  }

  /** The folder of the repository's work tree that an Application deploys. */
  folder(application: string): string {
    return join(this.#repository, application);
  }

  /** Commits an Application's manifests. Stories share the repository, so they take turns. */
  push(application: string, text: string): Promise<unknown> {
    const folder = this.folder(application);
    this.#pushed = this.#pushed
      .catch(() => {})
      .then(async () => {
        await mkdir(folder, { recursive: true });
        await writeFile(join(folder, `${application}.yaml`), text);
        await this.#run(['push']);
      });
    return this.#pushed;
  }

  /** An Application with automated sync, pruning and self-healing. */
  application(name: string, namespace: string): Manifest {
    return {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Application',
      metadata: { name },
      spec: {
        project: 'default',
        destination: { server: 'https://kubernetes.default.svc', namespace },
        source: {
          repoURL: `file://${this.#repository}`,
          targetRevision: 'main',
          path: name,
        },
        syncPolicy: { automated: { prune: true, selfHeal: true } },
      },
    };
  }

  /** Creates an Application, or restores its spec. */
  async declare(application: Manifest): Promise<void> {
    await this.#run(
      ['cli', 'app', 'create', '--upsert', '--file=-'],
      manifest([application]),
    );
  }

  async get(application: string): Promise<Manifest> {
    return JSON.parse(await this.cli('app', 'get', application, '-o=json'));
  }

  async #run(args: string[], input?: string): Promise<string> {
    const { code, stdout, stderr } = await shell(this.program, args, {
      input,
      timeoutMs: 600_000,
      env: { ...process.env, STATEFUL_ARGOCD_MANAGES: this.namespaces.join() },
    });
    assert.equal(code, 0, `${args.join(' ')}: ${stdout}${stderr}`);
    return stdout;
  }
}
