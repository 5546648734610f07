import { test } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

const STACKS = join(__dirname, '../../../.cache/e2e');

/** What the tests read of a pod. */
export interface Pod {
  metadata: { name: string; uid: string; deletionTimestamp?: string };
  spec: { nodeName?: string };
}

/**
 * Direct access to the practice cluster, to change it and to verify what the
 * pages show.
 */
export class ClusterApi {
  private constructor(
    private readonly server: string,
    private readonly token: string,
  ) {}

  /** The cluster of the running test's project, by name if it has several. */
  static create(cluster = ''): ClusterApi {
    const file = join(
      STACKS,
      test.info().project.name,
      cluster,
      'practice.kubeconfig',
    );
    const { clusters, users } = parse(readFileSync(file, 'utf8'));
    return new ClusterApi(clusters[0].cluster.server, users[0].user.token);
  }

  async getPod(namespace: string, name: string): Promise<Pod> {
    return this.request('GET', `/api/v1/namespaces/${namespace}/pods/${name}`);
  }

  async deletePod(namespace: string, name: string): Promise<void> {
    await this.request(
      'DELETE',
      `/api/v1/namespaces/${namespace}/pods/${name}`,
    );
  }

  /** Force-deletes a pod, without a grace period. */
  async losePod(namespace: string, name: string): Promise<void> {
    await this.request(
      'DELETE',
      `/api/v1/namespaces/${namespace}/pods/${name}?gracePeriodSeconds=0`,
    );
  }

  /** Deletes a replica's PVC and its pod, so that the replica starts on an empty volume. */
  async loseVolume(
    namespace: string,
    claim: string,
    pod: string,
  ): Promise<void> {
    await this.request(
      'DELETE',
      `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${claim}`,
    );
    await this.deletePod(namespace, pod);
  }

  /** Creates a StatefulSet whose two pods only sleep, so that the plugin cannot query it. */
  async createSleepers(namespace: string, name: string): Promise<void> {
    const labels = { app: name };
    const container = {
      name,
      image: 'busybox',
      command: ['sleep', 'infinity'],
    };
    await this.request(
      'POST',
      `/apis/apps/v1/namespaces/${namespace}/statefulsets`,
      {
        apiVersion: 'apps/v1',
        kind: 'StatefulSet',
        metadata: { name },
        spec: {
          replicas: 2,
          serviceName: name,
          selector: { matchLabels: labels },
          template: {
            metadata: { labels },
            spec: { terminationGracePeriodSeconds: 0, containers: [container] },
          },
        },
      },
    );
  }

  /** Also deletes its pods. */
  async deleteStatefulSet(namespace: string, name: string): Promise<void> {
    await this.request(
      'DELETE',
      `/apis/apps/v1/namespaces/${namespace}/statefulsets/${name}`,
    );
  }

  /** Deletes a StatefulSet and its PVCs. */
  async deleteWithClaims(namespace: string, name: string): Promise<void> {
    await this.deleteStatefulSet(namespace, name);
    const claims = `/api/v1/namespaces/${namespace}/persistentvolumeclaims`;
    for (const { metadata } of (await this.request('GET', claims)).items) {
      if (new RegExp(`-${name}-\\d+$`).test(metadata.name))
        await this.request('DELETE', `${claims}/${metadata.name}`);
    }
  }

  /** Sets a StatefulSet's schedule, or removes it with `null`. */
  async setSchedule(
    namespace: string,
    name: string,
    schedule: string | null,
  ): Promise<void> {
    await this.request(
      'PATCH',
      `/apis/apps/v1/namespaces/${namespace}/statefulsets/${name}`,
      {
        metadata: {
          annotations: { 'stateful-apps.io/backup-schedule': schedule },
        },
      },
    );
  }

  /** Removes a StatefulSet's schedule, and then its namespace's VolumeSnapshots. */
  async removeSchedule(namespace: string, name: string): Promise<void> {
    await this.setSchedule(namespace, name, null);
    await this.request(
      'DELETE',
      `/apis/snapshot.storage.k8s.io/v1/namespaces/${namespace}/volumesnapshots`,
    );
  }

  /** Deletes the VolumeSnapshotClass for the duration of a check. */
  async withoutSnapshotClass(check: () => Promise<void>): Promise<void> {
    const classes = '/apis/snapshot.storage.k8s.io/v1/volumesnapshotclasses';
    const saved = await this.request('GET', `${classes}/standard`);
    await this.request('DELETE', `${classes}/standard`);
    try {
      await check();
    } finally {
      await this.request('POST', classes, {
        ...saved,
        metadata: { name: 'standard', annotations: saved.metadata.annotations },
      });
    }
  }

  async replicas(namespace: string, name: string): Promise<number> {
    const set = await this.request(
      'GET',
      `/apis/apps/v1/namespaces/${namespace}/statefulsets/${name}`,
    );
    return set.spec.replicas;
  }

  /** Sets a StatefulSet's replica count. */
  async scale(namespace: string, name: string, replicas: number) {
    await this.request(
      'PATCH',
      `/apis/apps/v1/namespaces/${namespace}/statefulsets/${name}/scale`,
      { spec: { replicas } },
    );
  }

  /** Fills a PVC's volume to a percentage of its size. */
  async fillVolume(namespace: string, claim: string, percent: number) {
    await this.request(
      'PATCH',
      `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${claim}`,
      { metadata: { annotations: { 'practice-cluster/fill': `${percent}` } } },
    );
  }

  /** What a pod serves at its root. */
  async getPage(namespace: string, pod: string): Promise<string> {
    const response = await fetch(
      `${this.server}/api/v1/namespaces/${namespace}/pods/${pod}:80/proxy/`,
      { headers: { authorization: `Bearer ${this.token}` } },
    );
    return response.text();
  }

  /** Writes a Consul key through one server. */
  async putKey(namespace: string, pod: string, key: string, value: string) {
    const response = await this.consul(namespace, pod, `kv/${key}`, value);
    if (!response.ok) {
      throw new Error(`PUT ${key}: ${response.status} ${response.statusText}`);
    }
  }

  /**
   * A stale read from one Consul server. `undefined` if that server lacks the
   * key.
   */
  async getKey(namespace: string, pod: string, key: string) {
    const path = `kv/${key}?raw&stale`;
    const response = await this.consul(namespace, pod, path);
    return response.ok ? response.text() : undefined;
  }

  private consul(namespace: string, pod: string, path: string, body?: string) {
    return fetch(
      `${this.server}/api/v1/namespaces/${namespace}/pods/${pod}:8500/proxy/v1/${path}`,
      {
        method: body === undefined ? 'GET' : 'PUT',
        headers: { authorization: `Bearer ${this.token}` },
        body,
      },
    );
  }

  private async request(method: string, path: string, sent?: object) {
    const type = method === 'PATCH' ? 'merge-patch+json' : 'json';
    const response = await fetch(this.server + path, {
      method,
      headers: {
        authorization: `Bearer ${this.token}`,
        ...(sent && { 'content-type': `application/${type}` }),
      },
      body: sent && JSON.stringify(sent),
    });
    const body = await response.json();
    if (!response.ok) {
      throw new Error(`${method} ${path}: ${response.status} ${body.message}`);
    }
    return body;
  }
}
