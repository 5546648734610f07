import { AppView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { chart, PDB } from '../disasters/charts';
import { OwnedApp } from '../disasters/OwnedApp';
import { Skip } from '../Report';
import { eventually, Final } from '../settle';
import { StreamWriter } from './StreamWriter';

/** While this file exists, a container waits before it starts its server. */
const HOLD = '/data/hold';

interface Options {
  image?: string;
  replicas?: number;
  maxFileStore?: string;
  /** Omits `store_dir`, so that JetStream writes below /tmp. */
  hasNoStoreDir?: boolean;
  /** The monitoring address. On loopback, the API server cannot reach it. */
  http?: string;
}

const health = (query: string) => ({
  httpGet: { path: `/healthz${query}`, port: 8222 },
  periodSeconds: 3,
  timeoutSeconds: 5,
});

/** NATS JetStream with the probes of its usual chart, and the failures that a story gives it. */
export class NatsApp {
  constructor(readonly app: OwnedApp) {}

  /** A changed configuration takes effect when a server restarts or reloads. */
  async apply({
    image = process.env.CURRENT_NATS_IMAGE ?? 'nats:2.15.3-alpine',
    replicas = 3,
    maxFileStore = '8MB',
    hasNoStoreDir,
    http,
  }: Options = {}): Promise<void> {
    const config = `server_name: $NAME
http: ${http ?? 8222}
jetstream { ${hasNoStoreDir ? '' : 'store_dir: /data, '}max_file_store: ${maxFileStore}, max_memory_store: 8MB }
cluster {
  name: db
  listen: 0.0.0.0:6222
  routes: [nats://db-0.db:6222, nats://db-1.db:6222, nats://db-2.db:6222]
}`;
    const server = {
      image,
      command: [
        'sh',
        '-c',
        `while test -e ${HOLD}; do sleep 1; done; exec nats-server -c /config/server.conf`,
      ],
      env: [
        {
          name: 'NAME',
          valueFrom: { fieldRef: { fieldPath: 'metadata.name' } },
        },
      ],
      ...(http
        ? { readinessProbe: { tcpSocket: { port: 4222 }, periodSeconds: 3 } }
        : {
            startupProbe: { ...health(''), failureThreshold: 200 },
            readinessProbe: health('?js-server-only=true'),
          }),
      volumeMounts: [
        { name: 'data', mountPath: '/data' },
        { name: 'config', mountPath: '/config' },
      ],
    };
    await this.app.run.allowProbing(this.app.ref.namespace);
    await this.app.apply([
      structuredClone(PDB),
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'db' },
        data: { 'server.conf': config },
      },
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'clients' },
        spec: { selector: { app: 'db' }, ports: [{ port: 4222 }] },
      },
      ...chart({ replicas }, server, {
        terminationGracePeriodSeconds: 30,
        // A container's first process ignores SIGKILL and SIGSTOP from inside.
        shareProcessNamespace: true,
        volumes: [{ name: 'config', configMap: { name: 'db' } }],
      }),
    ]);
    await eventually(
      300_000,
      async () => {
        const pod = await this.app.kubectl('get', 'pod/db-0');
        if (pod.includes('ImagePullBackOff'))
          throw new Final(new Skip(`The cluster cannot pull ${image}.`));
        assert.match(pod, /Running/);
      },
      3_000,
    );
  }

  async connect(): Promise<StreamWriter> {
    const address = await this.app.kubectl(
      'get',
      'service/clients',
      '-o=jsonpath={.spec.clusterIP}',
    );
    return eventually(30_000, () => StreamWriter.connect(address)).catch(() => {
      throw new Skip("This host cannot reach the cluster's Services.");
    });
  }

  signal(name: 'STOP' | 'CONT', ...pods: string[]): Promise<void> {
    return this.#sh(pods, `kill -${name} $(pidof nats-server)`);
  }

  /** Reloads the configuration, once its file has this text. */
  async reload(text: string, ...pods: string[]): Promise<void> {
    // A changed pod makes the kubelet update its ConfigMap volumes at once.
    await this.app.kubectl('annotate', 'pod', ...pods, `reload=${text}`);
    await eventually(
      120_000,
      () => this.#sh(pods, `grep -q ${text} /config/server.conf`),
      3_000,
    );
    await this.#sh(pods, 'kill -HUP $(pidof nats-server)');
  }

  /** Kills servers, and keeps them down until `release`. */
  async kill(...pods: string[]): Promise<void> {
    await this.#sh(pods, `touch ${HOLD}`);
    // The command can end with its container.
    await this.#sh(
      pods,
      '(sleep 1; kill -KILL $(pidof nats-server)) >/dev/null 2>&1 &',
    );
  }

  release(...pods: string[]): Promise<void> {
    return eventually(120_000, () => this.#sh(pods, `rm -f ${HOLD}`), 2_000);
  }

  async empty(...pods: string[]): Promise<void> {
    await this.app.kubectl(
      'delete',
      ...pods.flatMap(it => [`pvc/data-${it}`, `pod/${it}`]),
    );
  }

  /** The first view whose status message matches. */
  shows(sentence: RegExp, withinMs = 60_000): Promise<AppView> {
    return eventually(
      withinMs,
      async () => {
        const view = await this.app.view();
        assert.match(view.verdict.sentence, sentence);
        return view;
      },
      1_000,
    );
  }

  async #sh(pods: readonly string[], script: string): Promise<void> {
    await Promise.all(
      pods.map(it => this.app.kubectl('exec', it, '--', 'sh', '-c', script)),
    );
  }
}
