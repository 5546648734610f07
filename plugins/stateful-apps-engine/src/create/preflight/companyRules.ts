import {
  AppOptions,
  buildApp,
  CreateAppRequest,
  DisruptionBudgetFacts,
  matchesLabels,
  matchesPattern,
  POD_OPTIONS,
  PodOptions,
  PreflightFinding,
  ServiceFacts,
  setOf,
} from '../../common';
import { canonical } from '../existing/fitToApp';
import { Known } from './PreflightFacts';

type Setting = (typeof POD_OPTIONS)[number];

/** The patterns of `statefulApps.create.allowedSettings`. */
export type AllowedSettings = Partial<Record<Setting, string[]>>;

/** A setting's values, each with the name that config must allow. */
function entriesOf(
  options: PodOptions | undefined,
  setting: Setting,
): Array<[string, unknown]> {
  const value = options?.[setting] ?? {};
  if (typeof value === 'string') return [[value, value]];
  return Array.isArray(value)
    ? value.map(it => [it.key ?? '', it])
    : Object.entries(value);
}

const refusal = (sentence: string, next: string): PreflightFinding => ({
  check: 'admission',
  level: 'refusal',
  sentence,
  next,
});

/**
 * Refuses the settings that give an app power which no administrator has granted.
 * What the app has already, or gets from config, needs no entry.
 */
export function checkCompanyRules(
  request: CreateAppRequest,
  facts: {
    current?: AppOptions;
    defaults?: PodOptions;
    allowed?: AllowedSettings;
    services: Known<ServiceFacts>;
    budgets: Known<DisruptionBudgetFacts>;
  },
): PreflightFinding[] {
  const { options, ref } = request;
  const { current, defaults, allowed = {}, services, budgets } = facts;
  const added = (setting: Setting) => {
    const granted = [current, defaults]
      .flatMap(it => entriesOf(it, setting))
      .map(canonical);
    return entriesOf(options, setting)
      .filter(it => !granted.includes(canonical(it)))
      .map(([name]) => name);
  };
  const findings = POD_OPTIONS.flatMap(setting =>
    added(setting)
      .filter(
        name =>
          !allowed[setting]?.some(
            it => it === name || (it.includes('*') && matchesPattern(it, name)),
          ),
      )
      .map(name =>
        refusal(
          `${setting}: ${name || 'every taint'} is not in statefulApps.create.allowedSettings.${setting}.`,
          'Remove it, or ask your Backstage administrator to add it.',
        ),
      ),
  );
  if (current?.kind === 'consul' && options.kind === 'consul') {
    const { datacenter = 'dc1' } = current;
    if (datacenter !== (options.datacenter ?? 'dc1'))
      findings.push(
        refusal(
          `The datacenter is ${datacenter}, and a server of another one could not join.`,
          `Set datacenter to ${datacenter}.`,
        ),
      );
  }
  const labelsOf = (from: PodOptions | undefined) =>
    setOf(
      buildApp({ ...request, options: { ...options, labels: from?.labels } }),
    ).spec!.template.metadata!.labels!;
  if (
    canonical(current?.labels) === canonical(options.labels) ||
    findings.length > 0
  )
    return findings;
  if (!services.known || !budgets.known)
    return added('labels').length === 0
      ? []
      : [
          refusal(
            'labels: the Services and PDBs of the namespace cannot be read, so one of them may select the pods.',
            'Try again when the setup check passes.',
          ),
        ];
  const configured = Object.entries(defaults?.labels ?? {}).filter(
    ([key]) => !(key in { ...current?.labels, ...options.labels }),
  );
  const [others, labels] = [current, options].map(it => ({
    ...Object.fromEntries(configured),
    ...labelsOf(it),
  }));
  return [
    ...services.items.map(it => ({
      name: `Service ${it.name}`,
      matchLabels: it.selector,
    })),
    ...budgets.items.map(it => ({
      ...it,
      name: `PodDisruptionBudget ${it.name}`,
    })),
  ]
    .filter(it => matchesLabels(it, labels) && !matchesLabels(it, others))
    .map(it =>
      refusal(
        `labels: ${it.name} would select the pods of ${ref.name}.`,
        'Use other labels or values.',
      ),
    );
}
