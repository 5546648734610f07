import assert from 'node:assert/strict';
import { ChangedApp } from '../change/ChangedApp';
import { manifest } from '../cluster/manifest';
import { eventually } from '../settle';
import { Manifest, SyncedApp } from './SyncedApp';

/** The Application is named like the app, as is usual for charts. */
const APPLICATION = 'app';
const INSTANCE = 'app.kubernetes.io/instance';
const TRACKING_ID = 'argocd.argoproj.io/tracking-id';

const PRUNABLE = [
  'statefulsets',
  'controllerrevisions',
  'pods',
  'persistentvolumeclaims',
  'secrets',
  'configmaps',
  'services',
  'poddisruptionbudgets',
  'leases',
  'serviceaccounts',
  'roles',
  'rolebindings',
];

/** How the Application is set up. */
export interface ArgoOptions {
  tracking: 'label' | 'annotation';
  isServerSide?: boolean;
}

const nameOf = ({ kind, metadata }: Manifest) => `${kind}/${metadata.name}`;

function trackingId({ apiVersion, kind, metadata }: Manifest): string {
  const group = apiVersion.split('/').at(-2) ?? '';
  return `${APPLICATION}:${group}/${kind}:${metadata.namespace}/${metadata.name}`;
}

/** Argo CD counts a StatefulSet as the owner of the PVCs that are named after it. */
function hasOwner({ kind, metadata }: Manifest, live: Manifest[]): boolean {
  const stems = live.flatMap(set =>
    (set.spec?.volumeClaimTemplates ?? []).map(
      (it: Manifest) => `${it.metadata.name}-${set.metadata.name}`,
    ),
  );
  return (
    metadata.ownerReferences?.length > 0 ||
    (kind === 'PersistentVolumeClaim' &&
      stems.includes(metadata.name.replace(/-\d+$/, '')))
  );
}

/** An app that kubectl prunes and applies as Argo CD does. Argo CD itself does not run. */
export class ArgoApp extends SyncedApp {
  protected readonly resume = 'restoring the sync policy that you noted';

  constructor(app: ChangedApp, readonly options: ArgoOptions) {
    super(app, app.run.kubectl.program);
  }

  /** The objects that a sync with pruning would delete now. */
  async extraneous(): Promise<string[]> {
    const { run, ref } = this.app;
    const snapshots = await run.kubectl.try([
      'get',
      'crd/volumesnapshots.snapshot.storage.k8s.io',
    ]);
    const kinds = [...PRUNABLE, ...(snapshots.code ? [] : ['volumesnapshots'])];
    const live: Manifest[] = await run.kubectl.get([
      '-n',
      ref.namespace,
      kinds.join(),
    ]);
    return live
      .filter(it => {
        const { labels = {}, annotations = {} } = it.metadata;
        const isTracked =
          this.options.tracking === 'label'
            ? labels[INSTANCE] === APPLICATION
            : annotations[TRACKING_ID] === trackingId(it);
        const options = annotations['argocd.argoproj.io/sync-options'] ?? '';
        return (
          isTracked && !hasOwner(it, live) && !options.includes('Prune=false')
        );
      })
      .map(nameOf)
      .filter(name => !this.source.some(it => nameOf(it) === name));
  }

  /** A sync without pruning. */
  async apply(): Promise<void> {
    const { tracking, isServerSide } = this.options;
    const objects = this.source.map(it => {
      const metadata = structuredClone(it.metadata);
      if (tracking === 'label')
        (metadata.labels ??= {})[INSTANCE] = APPLICATION;
      else (metadata.annotations ??= {})[TRACKING_ID] = trackingId(it);
      return { ...it, metadata };
    });
    await this.app.run.kubectl.run(
      [
        'apply',
        '--field-manager=argocd-controller',
        ...(isServerSide ? ['--server-side', '--force-conflicts'] : []),
        '-f-',
      ],
      { input: manifest(objects) },
    );
  }

  /** Argo CD prunes before it applies. */
  async sync(): Promise<void> {
    const pruned = await this.extraneous();
    if (pruned.length > 0)
      await this.app.kubectl(
        'delete',
        '--wait=false',
        '--ignore-not-found',
        ...pruned,
      );
    if (this.source.length > 0) await this.apply();
  }

  /** Fails unless the pause has ended, and a sync prunes and replaces nothing. */
  async syncsQuietly(): Promise<void> {
    const before = await this.identity();
    assert.doesNotMatch(
      await this.app.field('.metadata.annotations'),
      /source-paused/,
    );
    assert.deepEqual(await this.extraneous(), []);
    await this.sync();
    assert.deepEqual(await this.identity(), before);
    await eventually(60_000, this.checkData, 2_000);
  }
}
