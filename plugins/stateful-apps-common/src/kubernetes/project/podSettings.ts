import { asList, asName, asRecord } from '../../lib/json';
import { parseLabelSelector } from '../../lib/labels';
import { LabelRequirement, PodSettings } from '../../model';
import { readTemplateContainers } from '../detect/readTemplateContainers';
import { projectNames, projectSelector } from './metadata';

/** What a temporary pod takes from the app's pods. None of it mounts anything, or gives an identity. */
export const POD_FIELDS = [
  'securityContext',
  'hostUsers',
  'os',
  'resources',
  'imagePullSecrets',
  'nodeSelector',
  'tolerations',
  'priorityClassName',
  'runtimeClassName',
] as const;
export const CONTAINER_FIELDS = [
  'imagePullPolicy',
  'resources',
  'securityContext',
] as const;

const MAX_LENGTH = 32_768;

/** The listed fields that are set. */
export function pickFields<T extends object, K extends keyof T>(
  from: T | undefined,
  keys: readonly K[],
): Partial<Pick<T, K>> {
  const picked: Partial<Pick<T, K>> = {};
  for (const key of keys)
    if (from?.[key] !== undefined) picked[key] = from[key];
  return picked;
}

/** Keeps the fields that a plan needs to print a temporary pod. */
export function projectPodSettings(
  podSpec: Record<string, unknown> | undefined,
): PodSettings | undefined {
  const settings = {
    ...pickFields(podSpec, POD_FIELDS),
    containers: asList(podSpec?.containers, 64)
      .map(asRecord)
      .map(it => ({
        name: asName(it?.name, 63) ?? '',
        ...pickFields(it, CONTAINER_FIELDS),
      })),
  };
  return JSON.stringify(settings).length <= MAX_LENGTH
    ? (settings as PodSettings)
    : undefined;
}

/** A selector as one list. */
export function requirementsOf({
  matchLabels,
  matchExpressions = [],
}: {
  matchLabels?: Readonly<Record<string, string>>;
  matchExpressions?: readonly LabelRequirement[];
}): LabelRequirement[] {
  return [
    ...Object.entries(matchLabels ?? {}).map(
      ([key, value]): LabelRequirement => ({
        key,
        operator: 'In',
        values: [value],
      }),
    ),
    ...matchExpressions,
  ];
}

/** The selectors of `retry-join` entries in a text. A variable stands for the app's own value. */
export function joinSelectors(
  text: string,
  labels: Readonly<Record<string, string>>,
): LabelRequirement[][] {
  return [
    ...text
      .replaceAll('\\', '')
      .matchAll(
        /label_selector=(?:"([^"]{1,512})|'([^']{1,512})|([^\s"']{1,512}))/g,
      ),
  ]
    .map(([, double, single, bare]) =>
      (double ?? single ?? bare).replace(
        /([\w./-]+)==?[^,]*\$[^,]*/g,
        (_, key) => `${key}=${labels[key] ?? ''}`,
      ),
    )
    .map(it => parseLabelSelector(it).requirements)
    .filter(it => it !== undefined);
}

/** The selectors by which a replica avoids or finds other pods: anti-affinity, topology spread, `retry-join` and Patroni's scope. */
export function projectPeerSelectors(
  spec: Record<string, unknown> | undefined,
  labels: Readonly<Record<string, string>>,
): LabelRequirement[][] {
  const ownValues = (
    keys: unknown,
    operator: 'In' | 'NotIn',
  ): LabelRequirement[] =>
    projectNames(keys, { entries: 16, length: 317 }).flatMap(key =>
      key in labels ? { key, operator, values: [labels[key]] } : [],
    );
  const avoided = [
    ...Object.values(asRecord(asRecord(spec?.affinity)?.podAntiAffinity) ?? {}),
    spec?.topologySpreadConstraints,
  ]
    .flatMap(it => asList(it, 64))
    .map(it => asRecord(asRecord(it)?.podAffinityTerm ?? it))
    .map(term => [
      ...requirementsOf(projectSelector(term?.labelSelector) ?? {}),
      ...ownValues(term?.matchLabelKeys, 'In'),
      ...ownValues(term?.mismatchLabelKeys, 'NotIn'),
    ]);
  const found = readTemplateContainers({ spec }).flatMap(({ words, env }) => [
    ...joinSelectors([...words, ...env.values()].join(' '), labels),
    ownValues(
      [
        env.get('PATRONI_KUBERNETES_SCOPE_LABEL') ??
          env.get('KUBERNETES_SCOPE_LABEL'),
      ],
      'In',
    ),
  ]);
  return [...avoided, ...found].filter(it => it.length > 0).slice(0, 64);
}
