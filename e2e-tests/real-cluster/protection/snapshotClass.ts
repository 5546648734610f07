import { Run } from '../Run';

const DEFAULT = 'snapshot.storage.kubernetes.io/is-default-class';

/**
 * Makes a class with this `store` the default during `play`, and states where it keeps snapshots.
 * Only the test cluster's driver has that parameter.
 */
export async function withSnapshotClass(
  { kubectl, prefix }: Run,
  store: 'cluster' | 'volume',
  play: () => Promise<void>,
  deletionPolicy = 'Delete',
): Promise<void> {
  const classes = await kubectl.get(['volumesnapshotclasses']);
  const usual =
    classes.find(it => it.metadata.annotations?.[DEFAULT] === 'true') ??
    classes[0];
  const setDefault = (value: string) =>
    kubectl.run([
      'annotate',
      '--overwrite',
      'volumesnapshotclass',
      usual.metadata.name,
      `${DEFAULT}=${value}`,
    ]);
  const name = `${prefix}-${store}`;
  const location = store === 'cluster' ? 'storage' : 'volume';
  await kubectl.run(['create', '-f', '-'], {
    input: JSON.stringify({
      apiVersion: 'snapshot.storage.k8s.io/v1',
      kind: 'VolumeSnapshotClass',
      metadata: {
        name,
        annotations: {
          [DEFAULT]: 'true',
          'stateful-apps.io/copy-location': location,
        },
      },
      driver: usual.driver,
      deletionPolicy,
      parameters: { store },
    }),
  });
  await setDefault('false');
  try {
    await play();
  } finally {
    await setDefault(usual.metadata.annotations?.[DEFAULT] ?? 'false');
    await kubectl.run(['delete', 'volumesnapshotclass', name]);
  }
}
