import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { FakeRepairGateway } from './FakeRepairGateway';

const CLAIMS = 'persistentvolumeclaims';
const VOLUMES = 'persistentvolumes';

/** Adds a provisioner, the volume controller and PVC protection to the in-memory cluster. Each volume has a `data` text. */
export class FakeStorage extends FakeRepairGateway {
  /** Whether the driver has finished copying, so that a pod can mount a new volume. */
  isCopied = true;
  readonly #namespace: string;

  constructor(inputs: AppInputs) {
    super(inputs);
    const {
      statefulSet: { name, uid, status },
      ref,
      claims,
      pods,
    } = inputs;
    this.#namespace = ref.namespace;
    this.add(
      'statefulsets',
      name,
      {
        spec: {
          selector: { matchLabels: { app: name } },
          template: { spec: {} },
        },
        status,
      },
      uid,
    );
    for (const claim of claims) {
      const { volumeName, phase } = claim;
      this.add(
        CLAIMS,
        claim.name,
        { spec: { volumeName }, status: { phase } },
        claim.uid,
      );
      if (phase === 'Bound')
        this.provision(this.get(CLAIMS, claim.name), 'current', volumeName);
    }
    for (const pod of pods) {
      const { metadata, spec } = this.get('pods', pod.name);
      metadata.namespace = ref.namespace;
      Object.assign(spec, {
        nodeName: pod.nodeName,
        volumes: pod.volumes.map(({ claimName }) => ({
          persistentVolumeClaim: { claimName },
        })),
      });
    }
  }

  get(resource: string, name: string) {
    return this.objects.get(`${resource} ${this.#namespace}/${name}`);
  }

  all(resource: string) {
    return [...this.objects].flatMap(([key, it]) =>
      key.startsWith(`${resource} `) ? it : [],
    );
  }

  add(resource: string, name: string, object, uid = name) {
    const namespace = this.#namespace;
    this.objects.set(`${resource} ${namespace}/${name}`, {
      ...object,
      metadata: { name, namespace, uid },
    });
  }

  remove(resource: string, name: string) {
    this.objects.delete(`${resource} ${this.#namespace}/${name}`);
  }

  provision({ metadata: { name, uid } }, data: string, volume = `pv-${uid}`) {
    this.add(VOLUMES, volume, {
      data,
      spec: {
        persistentVolumeReclaimPolicy: 'Delete',
        claimRef: { name, uid },
      },
    });
    this.reconcile();
  }

  async getObject(ref) {
    this.reconcile();
    return super.getObject(ref);
  }

  async createObject(ref, object) {
    const created = await super.createObject(ref, structuredClone(object));
    if (object.spec?.dataSourceRef) this.provision(created, 'saved');
    return created;
  }

  async deleteObject(ref, options) {
    const found = this.get(ref.resource, ref.name);
    if (found?.isUnreachable && options.gracePeriodSeconds !== 0) return;
    if (ref.resource === CLAIMS && found?.metadata.uid === options.uid)
      found.metadata.deletionTimestamp = '2026-01-01T00:00:00Z';
    else await super.deleteObject(ref, options);
  }

  reconcile() {
    const pods = this.all('pods');
    for (const pod of pods.filter(it => it.metadata.labels)) {
      const reason = this.isCopied ? 'ErrImageNeverPull' : 'ContainerCreating';
      pod.status = {
        containerStatuses: [{ name: 'mount', state: { waiting: { reason } } }],
      };
    }
    for (const {
      metadata: { name, deletionTimestamp, finalizers },
    } of this.all(CLAIMS)) {
      const isUsed = pods.some(({ spec }) =>
        spec.volumes?.some(it => it.persistentVolumeClaim.claimName === name),
      );
      if (deletionTimestamp && !finalizers?.length && !isUsed)
        this.remove(CLAIMS, name);
    }
    for (const volume of this.all(VOLUMES)) {
      const { claimRef, persistentVolumeReclaimPolicy: policy } = volume.spec;
      const { name } = volume.metadata;
      const claim = this.get(CLAIMS, claimRef.name);
      if (
        claim &&
        claim.status?.phase !== 'Bound' &&
        (claim.spec.volumeName ?? name) === name
      )
        claimRef.uid ??= claim.metadata.uid;
      if (!claimRef.uid) volume.status = { phase: 'Available' };
      else if (claimRef.uid === claim?.metadata.uid) {
        claim.spec.volumeName = name;
        claim.status = { phase: 'Bound' };
        volume.status = { phase: 'Bound' };
      } else if (policy === 'Delete') this.remove(VOLUMES, name);
      else volume.status = { phase: 'Released' };
    }
  }
}
