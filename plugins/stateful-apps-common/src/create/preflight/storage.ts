import {
  PersistenceOptions,
  PreflightFinding,
  StorageClassFacts,
} from '../../model';
import { isNotTerminating, isOurs, statefulSetExists } from './existingObjects';
import { PreflightFacts } from './PreflightFacts';

const check = 'storage';

type Claim = Extract<PersistenceOptions, { type: 'claim' }>;

/** Of several defaults Kubernetes takes the newest. */
function defaultOf(
  classes: StorageClassFacts[],
): StorageClassFacts | undefined {
  return classes
    .filter(({ isDefault }) => isDefault)
    .sort((a, b) =>
      (b.creationTimestamp ?? '').localeCompare(a.creationTimestamp ?? ''),
    )[0];
}

function describe(found: StorageClassFacts): string {
  const binding =
    found.bindingMode === 'WaitForFirstConsumer'
      ? 'a volume is made where the scheduler puts the pod'
      : 'a volume is made at once, and the pod must go where it is';
  const reclaim =
    found.reclaimPolicy === 'Delete'
      ? 'a volume is deleted with its claim'
      : 'a volume outlives its claim';
  return `The storage class ${found.name}${
    found.isDefault ? ', the default,' : ''
  } is there: ${binding} (${found.bindingMode}), and ${reclaim} (${
    found.reclaimPolicy
  }).`;
}

function classFinding(
  claim: Claim,
  classes: StorageClassFacts[],
): PreflightFinding {
  const found =
    claim.storageClass === undefined
      ? defaultOf(classes)
      : classes.find(({ name }) => name === claim.storageClass);
  if (found) return { check, level: 'pass', sentence: describe(found) };
  const names = classes.map(({ name }) => name).join(', ');
  const next = names
    ? `Choose one of ${names}, or do without claims.`
    : 'There is none at all: install a storage provider, or do without claims; data then die with the pod.';
  return {
    check,
    level: 'refusal',
    sentence:
      claim.storageClass === undefined
        ? 'There is no default storage class: claims would stay Pending.'
        : `There is no storage class ${claim.storageClass}: claims would stay Pending.`,
    next,
  };
}

function withoutClaim(
  kind: string,
  type: 'none' | 'emptyDir',
): PreflightFinding {
  if (kind === 'nginx') {
    return {
      check,
      level: 'pass',
      sentence:
        'Pages lie in an emptyDir: what is changed in them dies with the pod, and the new pod begins with the first ones.',
    };
  }
  return {
    check,
    level: 'warning',
    sentence:
      type === 'none'
        ? 'There is no volume: data die with the container, and with all servers at once all data are lost.'
        : 'Data lie in an emptyDir and die with the pod; with all pods at once all data are lost.',
    next: 'Ask for claims to keep them, or for backups.',
  };
}

/** Claims of an app that is gone: a new StatefulSet takes those that have the right names. */
function leftovers(facts: PreflightFacts): PreflightFinding[] {
  const { request, claims } = facts;
  const { ref, options } = request;
  if (statefulSetExists(facts) || !claims) return [];
  if (!claims.known) {
    return [
      {
        check,
        level: 'unknown',
        sentence: `Whether claims of these names exist is not known: ${claims.message}`,
        next: 'A new StatefulSet uses those that do, with what lies on them.',
      },
    ];
  }
  const volume = options.kind === 'consul' ? 'data' : 'html';
  const count = options.kind === 'consul' ? options.servers : options.replicas;
  const expected = new Set(
    Array.from({ length: count }, (_, n) => `${volume}-${ref.name}-${n}`),
  );
  const found = claims.items
    .filter(isNotTerminating)
    .filter(({ name }) => expected.has(name))
    .sort((a, b) => a.name.localeCompare(b.name));
  const namesOf = (ours: boolean) =>
    found
      .filter(
        ({ labels }) => isOurs({ metadata: { labels } }, ref.name) === ours,
      )
      .map(({ name }) => name)
      .join(', ');
  const foreign = namesOf(false);
  const left = namesOf(true);
  const findings: PreflightFinding[] = [];
  if (foreign) {
    findings.push({
      check,
      level: 'refusal',
      sentence: `Claims that the app would use exist and were not made for it; they are not taken over: ${foreign}.`,
      next: 'Choose another name for the app, or have them removed.',
    });
  }
  if (left) {
    findings.push({
      check,
      level: 'warning',
      sentence: `Claims of these names exist and are used as they are, with what lies on them: ${left}.`,
      next: 'Delete them first if the app is to begin empty.',
    });
  }
  return findings;
}

/** @internal */
export function storageFindings(facts: PreflightFacts): PreflightFinding[] {
  const { request, storageClasses } = facts;
  const { options } = request;
  const volume =
    options.kind === 'consul' ? options.persistence : options.volume;
  if (volume.type !== 'claim') return [withoutClaim(options.kind, volume.type)];
  if (storageClasses.known) {
    return [classFinding(volume, storageClasses.items), ...leftovers(facts)];
  }
  return [
    {
      check,
      level: 'unknown',
      sentence: `Whether the storage class is there is not known: ${storageClasses.message}`,
      next: 'Without it claims stay Pending, and their pods with them.',
    },
    ...leftovers(facts),
  ];
}
