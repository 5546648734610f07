import {
  ANNOTATION_DATA_VOLUMES,
  ANNOTATION_REPLICATION,
} from '../../annotations';
import { asList, asName, asRecord } from '../../lib/json';
import { ImageDefaults, ImageTraits, WorkloadTraits } from '../../model';
import { AppAnnotations } from './appAnnotations';
import { describeImage } from './describeImage';
import { defaultsFor, repositoryOf } from './imageDefaults';
import { readTemplateContainers } from './readTemplateContainers';
import { TemplateContainer } from './templateContainer';

type Raw = Record<string, unknown>;

const SIDECAR = /metrics|exporter|jmx|reload|sidecar|proxy|backup/;

function records(value: unknown): Raw[] {
  return asList(value, 128).map(item => asRecord(item) ?? {});
}

function namesIn(...lists: unknown[]): string[] {
  return lists.flatMap(records).flatMap(({ name }) => asName(name, 63) ?? []);
}

/**
 * Whether a pod is unready until its app has started. A probe of a sidecar, such
 * as a metrics exporter, does not show that.
 *
 * @param main - The app's container, if it is known.
 */
export function hasReadinessCheck(
  podSpec: Raw | undefined,
  main?: string,
): boolean {
  const isApp = ({ name }: Raw, index: number) =>
    main ? name === main : index === 0 || !SIDECAR.test(asName(name, 63) ?? '');
  return (
    records(podSpec?.readinessGates).length > 0 ||
    records(podSpec?.containers)
      .filter(isApp)
      .some(it => it.readinessProbe || it.startupProbe)
  );
}

/** Counts the host names such as `db-1`, `db-1.db` and `${NAME}-1.db`, and ranges such as `db-{0...3}`. */
function countPeers(
  setName: string,
  containers: readonly TemplateContainer[],
): number {
  const name = `(?<![\\w-])${setName.replace(/[^\w-]/g, '\\$&')}`;
  const host = new RegExp(`${name}-(\\d{1,4})(?![\\w-])`, 'g');
  const text = containers
    .flatMap(({ words, env }) => {
      // Seeds only introduce a new member to the others.
      const values = [...env].flatMap(([key, value]) =>
        /seed/i.test(key) ? [] : (value ?? []),
      );
      return [...words, ...values]
        .join(' ')
        .replace(/\$[({](\w+)[)}]/g, (all, key) =>
          env.get(key) === setName ? setName : all,
        );
    })
    .join(' ');
  const range = new RegExp(`${name}-\\{0\\.{2,3}(\\d{1,4})\\}`).exec(text);
  return range
    ? Number(range[1]) + 1
    : new Set(Array.from(text.matchAll(host), it => it[1])).size;
}

/** Finds a list such as `db-a-0.db,db-b-0.db`, which names this StatefulSet's pods and those of others. */
function findPeerSets(
  setName: string,
  containers: readonly TemplateContainer[],
): WorkloadTraits['peerSets'] {
  const lists = containers.flatMap(({ words, env }) => [
    ...[...env].flatMap(([key, value]) =>
      /seed/i.test(key) ? [] : (value ?? []),
    ),
    words.join(' '),
  ]);
  for (const list of lists.filter(it => it.includes(`${setName}-0`))) {
    const hosts = [
      ...new Set(
        list.match(/(?<![\w.-])[a-z][a-z\d-]{0,51}-\d{1,4}(?![\w=-])/g),
      ),
    ].slice(0, 64);
    const sets = hosts.flatMap(host => {
      const name = host.slice(0, -2);
      return host.endsWith('-0')
        ? {
            name,
            pods: hosts.filter(it => it.replace(/-\d+$/, '') === name).length,
          }
        : [];
    });
    if (sets.length > 1 && sets.some(it => it.name === setName)) return sets;
  }
  return undefined;
}

/** The containers that mount a replica's PVC, or else the first that is not named like a sidecar. */
function mainContainers(
  spec: Raw,
  podSpec: Raw | undefined,
  containers: readonly TemplateContainer[],
): TemplateContainer[] {
  const claims = namesIn(
    records(spec.volumeClaimTemplates).map(it => it.metadata),
  );
  const raw = records(podSpec?.containers);
  const mounting = containers.filter(({ index }) =>
    namesIn(raw[index].volumeMounts).some(it => claims.includes(it)),
  );
  if (mounting.length > 0) return mounting;
  const first = containers.find(({ name }) => !SIDECAR.test(name));
  return first ? [first] : containers.slice(0, 1);
}

/** Whether a container is named like a sidecar, or serves nothing and only borrows an image's tools. */
function isSidecar(
  { name, image, imageName, index, ports, readinessProbe }: TemplateContainer,
  all: readonly TemplateContainer[],
): boolean {
  if (SIDECAR.test(name)) return true;
  if (ports.length > 0 || readinessProbe) return false;
  return (
    ['busybox', 'alpine'].includes(imageName) ||
    all.some(
      it => it.index < index && it.image === image && !SIDECAR.test(it.name),
    )
  );
}

/** The facts about the app's image. If only sidecars mount the PVC, another container is the app. */
function findImage(
  candidates: readonly TemplateContainer[],
  all: readonly TemplateContainer[],
): ImageTraits | undefined {
  const apps = all.filter(it => !isSidecar(it, all));
  const mounting = candidates.filter(it => apps.includes(it));
  return describeImage(
    [
      ...(mounting.length > 0 ? mounting : apps),
      ...candidates,
      ...all.slice(0, 1),
    ],
    all,
  );
}

/** The labels that name a Helm release. */
export const RELEASE_LABELS = ['app.kubernetes.io/instance', 'release'];

/** The Helm release that these labels name. */
export function releaseOf(
  labels: Readonly<Record<string, string>>,
): string | undefined {
  return RELEASE_LABELS.map(key => labels[key]).find(Boolean);
}

const HOST_KEY =
  /host|addr|server|service|node|peer|member|seed|join|ur[il]|master|primary|leader|replicaof/i;
const PRIMARY_KEY =
  /(master|primary|leader|source)(_?(host(name)?|addr(ess)?|service|ur[il]))?$|replicaof/i;
const COPY_SETTING = /replicaof=|=(slave|replica|standby|secondary)$/i;
const SECRET_KEY = /pass|pwd|secret|token|key$|user/i;

/** The first label of each host in the env values with such a key. */
function hostsIn({ env }: TemplateContainer, keys: RegExp): string[] {
  const hosts = [...env]
    .filter(([key]) => keys.test(key) && !SECRET_KEY.test(key))
    .flatMap(([, value]) =>
      (value ?? '')
        .slice(0, 2048)
        .replace(/\/\/\S*@/g, '//')
        .split(/[\s,;]+/),
    )
    .flatMap(
      it =>
        /^[a-z][a-z\d-]{0,62}(?=$|[.:/])/.exec(
          it.replace(/^.*(@|\/\/)/, ''),
        )?.[0] ?? [],
    );
  return [...new Set(hosts)].slice(0, 16);
}

/**
 * Reads the traits of any app from its StatefulSet.
 *
 * @returns the traits, and a sentence for each invalid annotation.
 */
export function detectWorkload(
  setName: string,
  spec: Raw,
  annotations: unknown,
  images: readonly ImageDefaults[] = [],
): { workload: WorkloadTraits; errors: string[]; snapshots?: string } {
  const podSpec = asRecord(asRecord(spec.template)?.spec);
  const containers = readTemplateContainers(spec.template);
  const volumes = namesIn(
    records(spec.volumeClaimTemplates).map(({ metadata }) => metadata),
    podSpec?.volumes,
  );
  const used = [podSpec?.containers, podSpec?.initContainers]
    .flatMap(records)
    .flatMap(it => namesIn(it.volumeMounts, it.volumeDevices));
  const unmounted = volumes.filter(name => !used.includes(name));
  const given = new AppAnnotations(annotations);
  const chosen = given.container(containers);
  const candidates = chosen
    ? [chosen]
    : mainContainers(spec, podSpec, containers);
  const image = chosen
    ? describeImage(candidates, containers)
    : findImage(candidates, containers);
  const main =
    candidates.find(it => !SIDECAR.test(it.name)) ?? candidates.at(0);
  const defaults = defaultsFor(images, main?.image ?? '');
  // Even an invalid annotation displaces its default, which may declare data as scratch space.
  const effective = new AppAnnotations({
    [ANNOTATION_REPLICATION]: defaults.replication,
    [ANNOTATION_DATA_VOLUMES]: defaults.dataVolumes,
    ...asRecord(annotations),
  });
  const dataVolumes = effective.dataVolumes(volumes);
  const cacheVolumes = given.cacheVolumes(volumes);
  const replication = effective.replication();
  const configured = [
    !given.dataVolumes(volumes) && dataVolumes && ('dataVolumes' as const),
    !given.replication() && replication && ('replication' as const),
  ].flatMap(it => it || []);
  const labels = asRecord(asRecord(asRecord(spec.template)?.metadata)?.labels);
  const isInRelease = RELEASE_LABELS.some(key => labels?.[key]);
  const peers = countPeers(setName, [
    ...containers,
    ...readTemplateContainers({
      spec: { containers: podSpec?.initContainers },
    }),
  ]);
  const peerSets = findPeerSets(setName, containers);

  const workload: WorkloadTraits = {
    hasReadinessCheck: hasReadinessCheck(
      podSpec,
      chosen?.name ?? image?.container,
    ),
    ...(image && { image }),
    ...(peers > 1 && { peers }),
    ...(peerSets && { peerSets }),
    ...replication,
    ...(configured.length > 0 && { configured }),
    ...(isInRelease &&
      main && {
        links: {
          image: repositoryOf(main.image),
          hosts: hostsIn(main, HOST_KEY),
          primaries: hostsIn(main, PRIMARY_KEY),
          ...((image?.replication ||
            [...main.env].some(it => COPY_SETTING.test(it.join('=')))) && {
            isCopy: true,
          }),
        },
      }),
    ...(dataVolumes && { dataVolumes }),
    ...(cacheVolumes && { cacheVolumes }),
    ...(unmounted.length > 0 && { unmounted }),
  };
  return { workload, errors: given.errors, snapshots: defaults.snapshots };
}
