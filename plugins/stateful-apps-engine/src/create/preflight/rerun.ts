import {
  AppOptions,
  findOptionProblems,
  isGiven,
  isOurs,
  isUnprivileged,
  LABEL_NAME,
  listFirst,
  majorityOf,
  PreflightFinding,
  projectObject,
  SetObject,
  versionInTag,
  whyNewLicense,
  whyNotVersionStep,
} from '../../common';
import { missingPause } from '../../operations/facts/sourcePause';
import { podsToCorrect } from '../../operations/judge/judgeRerun';
import { isReady } from '../../status/identityState';
import { describeSource } from '../../status/source/describeSource';
import { findSource } from '../../status/source/findSource';
import { diffObject } from '../diff';
import { canonical } from '../existing/fitToApp';
import { readOptions } from '../existing/readOptions';
import { minQuorumWarnings } from '../existing/resolveUpdate';
import { isNotTerminating, statefulSetExists } from './existingObjects';
import { pagesFindings } from './pages';
import { PreflightFacts } from './PreflightFacts';

const check = 'change';

/** Settings that the StatefulSet does not show, or that have findings of their own. */
const UNCOMPARED = [
  'preset',
  'publishNotReadyAddresses',
  'persistence',
  'volume',
  'html',
  'minQuorum',
];

function show(value: unknown): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text === undefined || text === '{}' ? 'none' : text;
}

function comparable(options: AppOptions): Record<string, unknown> {
  return options.kind === 'consul' && isUnprivileged(options)
    ? { ...options, podSecurity: options.podSecurity ?? 'restricted' }
    : { ...options };
}

/**
 * The settings that the app has after the request, according to its dry run.
 * Server-side apply keeps the fields that another writer, such as kubectl, added.
 *
 * @internal
 */
export function appliedOptions({
  request: { options },
  objects,
}: PreflightFacts): AppOptions {
  const set = objects.find(({ object }) => object.kind === 'StatefulSet');
  if (set?.state !== 'present' || !set.tried || 'refused' in set.tried)
    return options;
  const applied = readOptions({ set: set.tried.after as SetObject }) ?? options;
  // The pages are not in the StatefulSet.
  return applied.kind === 'nginx' && options.kind === 'nginx'
    ? { ...applied, html: options.html }
    : applied;
}

function settingFindings(
  current: AppOptions,
  wanted: AppOptions,
): PreflightFinding[] {
  const [before, after] = [comparable(current), comparable(wanted)];
  return Object.keys({ ...before, ...after })
    .filter(
      name =>
        !UNCOMPARED.includes(name) &&
        canonical(before[name]) !== canonical(after[name]),
    )
    .map(name => ({
      check,
      level: 'warning',
      sentence: `This changes ${name} from ${show(before[name])} to ${show(after[name])}.`,
      next: 'To keep it, omit that input.',
    }));
}

function versionFindings(
  { request: { options }, observed }: PreflightFacts,
  current: AppOptions,
): PreflightFinding[] {
  if (options.kind !== 'consul' || options.image === current.image) return [];
  const isRunning = observed?.pods.some(
    pod =>
      isReady(pod) && pod.containers.some(it => it.image === options.image),
  );
  if (isRunning && podsToCorrect(observed!).length > 0) return [];
  // A retagged image can hold another version than its tag names.
  const reported = [...(observed?.probes.values() ?? [])].flatMap(
    probe => (probe.kind === 'consul' && probe.build) || [],
  );
  const running =
    reported.length > 0 ? reported : [versionInTag(current.image)];
  const wanted = versionInTag(options.image);
  const sentence = running
    .map(from =>
      from && wanted
        ? (whyNotVersionStep(from, wanted) ?? whyNewLicense(from, wanted))
        : 'A tag names no Consul version, so this may be a downgrade or skip releases.',
    )
    .find(Boolean);
  // As for `update`, servers that never started have no version to leave.
  const hasRun = observed?.pods.some(pod =>
    pod.containers.some(it => !it.init && it.containerId),
  );
  const level = hasRun === false ? 'warning' : 'refusal';
  const next =
    "Omit `image` to keep the running one, or use Upgrade Consul on the app's tab, which takes a backup and tests the image.";
  return sentence ? [{ check: 'image', level, sentence, next }] : [];
}

function askFor(missing: string[]): PreflightFinding {
  return {
    check,
    level: 'refusal',
    sentence: `${missing.join(', ')}: required to recreate the cluster over its PVCs, because its last settings are not recorded. Another version may not read the data, and other settings can expose it or lock out its clients.`,
    next: `Set the values that it last had.${missing.includes('datacenter') ? ' The default datacenter is `dc1`.' : ''}`,
  };
}

/** A form cannot show the last settings, so the preflight names them. */
function keptNginxFindings({
  request: { options },
  kept,
}: PreflightFacts): PreflightFinding[] {
  if (options.kind !== 'nginx' || kept?.last?.kind !== 'nginx') return [];
  const [before, after] = [kept.last, options].map(
    it => `replicas: ${it.replicas}, pages: ${it.html.source}`,
  );
  return [
    {
      check,
      level: 'warning',
      sentence: `The app is recreated over its PVCs, with ${after}.${before === after ? '' : ` It last had ${before}.`}`,
      next: 'Omitted inputs have the values that it last had.',
    },
  ];
}

/** A deleted cluster's clients depend on these settings, and its data on the version. */
function keptFindings({ request, kept }: PreflightFacts): PreflightFinding[] {
  const { options } = request;
  if (!kept || options.kind !== 'consul') return [];
  const warning = (sentence: string, next: string): PreflightFinding => ({
    check,
    level: 'warning',
    sentence,
    next,
  });
  const missing = kept.unknown.filter(name => !isGiven(request, name));
  if (missing.length > 0) return [askFor(missing)];
  const findings = (['tls', 'acls'] as const)
    .filter(
      name =>
        !kept.unknown.includes(name) && options[name] !== kept.settings[name],
    )
    .map(name =>
      warning(
        `This changes ${name} from ${kept.settings[name]} to ${options[name]} for the deleted cluster's clients.`,
        'To keep it, omit that input.',
      ),
    );
  const assumed = (['image', 'servers', 'tls', 'acls'] as const)
    .filter(name => !isGiven(request, name))
    .map(name => `${name}: ${options[name]}`);
  if (assumed.length > 0)
    findings.push(
      warning(
        `The cluster is recreated over its PVCs, with ${assumed.join(', ')}.`,
        kept.last
          ? 'Omitted inputs have the values that it last had.'
          : 'If you changed any setting after its creation, set it again.',
      ),
    );
  const from = kept.last && versionInTag(kept.last.image);
  const to = versionInTag(options.image);
  const sentence =
    from &&
    to &&
    options.image !== kept.last?.image &&
    (whyNotVersionStep(from, to) ?? whyNewLicense(from, to));
  const next =
    "Omit `image` to keep the last one, then use Upgrade Consul on the app's tab.";
  if (sentence)
    findings.push({ check: 'image', level: 'refusal', sentence, next });
  return findings;
}

/** A deleted app has no pods for the judge to count, but its PVCs still hold its voters. */
function reuseFindings({
  request: { ref, options },
  claims,
}: PreflightFacts): PreflightFinding[] {
  const volume =
    options.kind === 'consul' ? options.persistence : options.volume;
  if (!claims?.known) return [];
  const left = claims.items.filter(
    it =>
      isNotTerminating(it) &&
      isOurs({ metadata: it }, ref.name) &&
      it.labels[LABEL_NAME] === options.kind,
  );
  if (left.length === 0) return [];
  if (volume.type !== 'claim') {
    return [
      {
        check,
        level: 'warning',
        sentence: `The deleted app left the PVCs ${listFirst(left.map(it => it.name).sort())}. This request uses no PVCs, so the app starts without their data.`,
        next: 'To use that data, request PVCs.',
      },
    ];
  }
  if (options.kind === 'nginx') return [];
  if (options.servers >= majorityOf(left.length)) return [];
  // Some PVCs may be from a scale-down, which never goes below three servers.
  return [
    {
      check,
      level: options.servers === 1 && left.length > 2 ? 'refusal' : 'warning',
      sentence: `The deleted cluster left the PVCs of ${left.length} servers. If they were all voters, ${options.servers} cannot elect a leader.`,
      next: 'Request as many servers as the cluster last had. If it was scaled down, delete the PVCs of the removed servers first.',
    },
  ];
}

/** As for `update`, a sync must be paused first. Helm acts only when a user runs it. */
function sourceFindings({
  objects,
  observed,
}: PreflightFacts): PreflightFinding[] {
  const present = objects.flatMap(it => (it.state === 'present' ? it : []));
  const set = projectObject(
    'statefulsets',
    present.find(it => it.object.kind === 'StatefulSet')?.found,
  );
  const source = set && findSource(set)?.source;
  if (
    !source ||
    !present.some(
      ({ found, tried }) =>
        tried && 'after' in tried && diffObject(found, tried.after).length > 0,
    )
  )
    return [];
  // Without an assessment there is no time at which a pause could be valid.
  const refusal = missingPause(
    { set, now: Date.parse(observed?.now ?? '') },
    true,
  );
  if (refusal) {
    const { sentence, command } = refusal;
    const next = `To pause it, run \`${command}\`.`;
    return [{ check, level: 'refusal', sentence, next }];
  }
  return [
    {
      check,
      level: 'warning',
      sentence: `${describeSource(source)} manages this app, and its next ${source.tool === 'Helm' ? 'upgrade' : 'sync'} reverts this change.`,
      next: 'Make the change in its source instead.',
    },
  ];
}

/** The chosen values that conflict with those which the request left open. */
function conflictFindings({ request }: PreflightFacts): PreflightFinding[] {
  // `update` has validated its settings, and a request without `given` was validated as a whole.
  if (!request.given) return [];
  return findOptionProblems(request)
    .filter(({ path }) => isGiven(request, path[0]))
    .map(({ path, message }) => ({
      check,
      level: 'refusal',
      sentence: `${path.join('.')}: ${message}`,
      next: 'Correct the input.',
    }));
}

function runningAppFindings(facts: PreflightFacts): PreflightFinding[] {
  const { current, request } = facts;
  if (current?.kind !== request.options.kind) return [];
  const quorum = isGiven(request, 'minQuorum')
    ? []
    : minQuorumWarnings(current, request);
  return [
    ...sourceFindings(facts),
    ...settingFindings(current, appliedOptions(facts)),
    ...quorum.map(sentence => ({ check, level: 'warning', sentence }) as const),
    ...versionFindings(facts, current),
  ];
}

/** What a request changes about an existing app, or about the data of a deleted one. */
export function rerunFindings(facts: PreflightFacts): PreflightFinding[] {
  return [
    ...conflictFindings(facts),
    ...pagesFindings(facts),
    ...(statefulSetExists(facts)
      ? runningAppFindings(facts)
      : [
          ...reuseFindings(facts),
          ...keptFindings(facts),
          ...keptNginxFindings(facts),
        ]),
  ];
}
