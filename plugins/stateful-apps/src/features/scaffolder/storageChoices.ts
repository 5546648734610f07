import {
  ClusterChoice,
  PersistenceOptions,
  StorageClassChoice,
} from '@stateful-apps/backstage-plugin-common';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';

/** One storage option, with its explanation. */
export interface StorageChoice {
  /**
   * `none`, `emptyDir`, `claim` (default StorageClass) or
   * `claim:<StorageClass>`.
   */
  key: string;
  type: PersistenceOptions['type'];
  storageClass?: string;
  label: string;
  meaning?: string;
  /** How a StorageClass provisions and reclaims its volumes. */
  details?: string;
}

/** The key of the choice that a value stands for. */
export function storageKey(value: {
  type?: PersistenceOptions['type'];
  storageClass?: string;
}): string | undefined {
  return value.type === 'claim' && value.storageClass
    ? `claim:${value.storageClass}`
    : value.type;
}

/**
 * A cluster's storage options of the given types, with the default StorageClass
 * first.
 */
export function storageChoices(
  cluster: ClusterChoice,
  types: ReadonlyArray<PersistenceOptions['type']>,
  t: Translate,
): StorageChoice[] {
  const choices: StorageChoice[] = [];
  if (types.includes('claim')) choices.push(...claimChoices(cluster, t));
  if (types.includes('emptyDir')) {
    choices.push({
      key: 'emptyDir',
      type: 'emptyDir',
      label: t('create.storage.emptyDir'),
      meaning: t('create.storage.emptyDirMeaning'),
    });
  }
  if (types.includes('none')) {
    choices.push({
      key: 'none',
      type: 'none',
      label: t('create.storage.none'),
      meaning: t('create.storage.noneMeaning'),
    });
  }
  return choices;
}

function claimChoices(
  { storageClasses }: ClusterChoice,
  t: Translate,
): StorageChoice[] {
  if (!storageClasses) {
    return [
      {
        key: 'claim',
        type: 'claim',
        label: t('create.storage.unknownDefault'),
        meaning: t('create.storage.classesUnknown'),
      },
    ];
  }
  const byDefault = [...storageClasses].sort(
    (a, b) => Number(b.isDefault) - Number(a.isDefault),
  );
  return byDefault.map(storageClass => {
    const name = visibleText(storageClass.name);
    return {
      key: `claim:${storageClass.name}`,
      type: 'claim' as const,
      storageClass: storageClass.name,
      label: storageClass.isDefault
        ? t('create.storage.defaultClass', { name })
        : t('create.storage.namedClass', { name }),
      details: classDetails(storageClass, t),
    };
  });
}

function classDetails(
  { bindingMode, reclaimPolicy, provisioner }: StorageClassChoice,
  t: Translate,
): string {
  return [
    bindingMode === 'WaitForFirstConsumer'
      ? t('create.storage.waits')
      : t('create.storage.immediate'),
    reclaimPolicy === 'Retain'
      ? t('create.storage.reclaimRetain')
      : t('create.storage.reclaimDelete'),
    t('create.storage.provisioner', { name: visibleText(provisioner) }),
  ].join(' ');
}
