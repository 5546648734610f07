import { setTimeout } from 'node:timers/promises';
import { ChangedApp } from '../change/ChangedApp';
import { applyCompliant } from '../cluster/compliant';

export const MIN_READY_SECONDS = 15;
export const SELECTOR = { matchLabels: { app: 'app' } };

/**
 * Recreates a missing StatefulSet, deletes it with its pods if its PVC template
 * must change, and ignores all other objects. A ConfigMap is its custom resource.
 */
export class ImitatedOperator {
  size = '64Mi';
  #isRunning = false;
  #loop?: Promise<void>;

  constructor(private readonly app: ChangedApp) {}

  resume(): void {
    this.#isRunning = true;
    this.#loop = (async () => {
      while (this.#isRunning) {
        // Like a controller, it tries again after an error.
        await this.reconcile().catch(() => {});
        await setTimeout(2_000);
      }
    })();
  }

  async pause(): Promise<void> {
    this.#isRunning = false;
    await this.#loop;
  }

  async reconcile(): Promise<void> {
    const { app, size } = this;
    const found = await app.kubectl(
      'get',
      'statefulset/app',
      '--ignore-not-found',
      '-o=jsonpath={.spec.volumeClaimTemplates[0].spec.resources.requests.storage}',
    );
    if (found === size) return;
    if (found)
      await app.kubectl('delete', 'statefulset/app', '--cascade=foreground');
    const uid = await app.kubectl(
      'get',
      'configmap/app',
      '-o=jsonpath={.metadata.uid}',
    );
    await applyCompliant(app.run.kubectl, app.ref.namespace, [
      this.#statefulSet(uid),
    ]);
  }

  #statefulSet(uid: string): Record<string, any> {
    const container = {
      name: 'app',
      image: 'busybox',
      command: ['sh', '-c', 'exec httpd -f -p 8080'],
      readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 3 },
      volumeMounts: [{ name: 'data', mountPath: '/data' }],
    };
    const claim = {
      storageClassName: this.app.run.storage.storageClass,
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: this.size } },
    };
    return {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: {
        name: 'app',
        ownerReferences: [
          {
            apiVersion: 'v1',
            kind: 'ConfigMap',
            name: 'app',
            uid,
            controller: true,
          },
        ],
      },
      spec: {
        serviceName: 'app',
        replicas: 2,
        podManagementPolicy: 'Parallel',
        minReadySeconds: MIN_READY_SECONDS,
        persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' },
        selector: SELECTOR,
        template: {
          metadata: { labels: SELECTOR.matchLabels },
          spec: { terminationGracePeriodSeconds: 1, containers: [container] },
        },
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
      },
    };
  }
}
