import {
  AppForecast,
  AppVerdict,
  ClusterForecastView,
  Forecast,
  FORECAST_HARMS,
  FORECAST_OUTCOMES,
  ForecastLabel,
  labelsOf,
  reasonsWith,
} from '../common';

const UNHEALTHY = 'unhealthy';
const MAX_FINDINGS = 200;

/** The labels at which the manual's table forbids a drain. */
const STOPPING: readonly ForecastLabel[] = [
  'at-risk',
  'down',
  'quorum-lost',
  'data-lost',
  'blocked',
  'unknown',
];

/** A PDB that releases a pod vouches for the app's service, but not for the pod's data. */
const STOPPING_ONCE_EVICTED: readonly ForecastLabel[] = [
  'data-lost',
  'unknown',
];

/** The unknown statuses that pass without an operator. */
const PASSING: readonly string[] = [
  ...reasonsWith('awaits-facts'),
  ...reasonsWith('facts-outdated'),
  'ViewsDisagree',
  'NodeLost',
];

/** An app's forecast, with what the gate needs to know of its status. */
interface GateApp extends Omit<AppForecast, 'owners'> {
  status: string;
  /** Whether the app or one of its siblings is recovering. */
  mayRecover: boolean;
  /** Set during an announced wait, which can outlast a pipeline. */
  isWaiting?: boolean;
  /** Whether a replica is about to serve again. No acceptance ends the wait for it. */
  hasReturningPod?: boolean;
  /** For a blocked drain: the forecast if no PDB held it. */
  unblocked?: Pick<Forecast, 'impact' | 'sentence'>;
}

/** Whether waiting can make an app healthy. */
export function isRecovering(verdict: AppVerdict): boolean {
  const { state, reason } = verdict.escalatedFrom ?? verdict;
  return (
    state === 'healing' || (state === 'unknown' && PASSING.includes(reason))
  );
}

/** Parses `shop/db=data-lost`, which may begin with the cluster. `undefined` if it is invalid. */
export function parseAcceptance(
  text: string,
): { app: string; accepts: string } | undefined {
  const [app, accepts = '', ...rest] = text
    .toLowerCase()
    .split('=')
    .map(it => it.trim());
  const isKnown = [
    UNHEALTHY,
    ...STOPPING,
    ...Object.keys(FORECAST_OUTCOMES),
  ].includes(accepts);
  return isKnown && app.includes('/') && rest.length === 0
    ? { app, accepts }
    : undefined;
}

function nameOf({ id }: GateApp): string {
  return id.split('/').slice(-2).join('/');
}

/** The harms that stop a drain, each with its explanation. */
function harmsOf({ impact, sentence, unblocked }: GateApp): string[][] {
  const own = labelsOf(impact).filter(it => STOPPING.includes(it));
  const behind = (unblocked ? labelsOf(unblocked.impact) : []).filter(
    it => STOPPING_ONCE_EVICTED.includes(it) && !own.includes(it),
  );
  return [
    ...own.map(label => [label, sentence]),
    ...behind.map(label => [
      label,
      `Once the drain continues: ${unblocked?.sentence}`,
    ]),
  ];
}

/** What stops the drain for an app, each beginning with the entry that accepts it. */
function findingsOf(app: GateApp, accepted: readonly string[]): string[] {
  const { state, status, isDeleted, isWaiting, hasReturningPod } = app;
  const isUnhealthy =
    hasReturningPod ||
    (state === 'healing' && !isWaiting) ||
    (state !== 'healthy' && !isDeleted && !accepted.includes(UNHEALTHY));
  // The harms differ in kind, so each is accepted by its own name, unless the data is given up.
  const harms = harmsOf(app).filter(
    ([label]) => !accepted.includes(label) && !accepted.includes('data-lost'),
  );
  return [...(isUnhealthy ? [[UNHEALTHY, status]] : []), ...harms].map(
    ([label, text]) => `${nameOf(app)}=${label}: ${text}`,
  );
}

function noteOf(app: GateApp): string[] {
  const { harm } = app.impact;
  return harm === 'none' || STOPPING.includes(harm)
    ? []
    : [`${nameOf(app)}: ${FORECAST_HARMS[harm]}. ${app.sentence}`];
}

/** Decides whether a pipeline may go ahead. It waits only for what can recover. */
export function decideGate(
  apps: readonly GateApp[],
  accept: readonly string[],
  coverage: { problems: string[]; isOutdated: boolean },
): NonNullable<ClusterForecastView['gate']> {
  if (coverage.problems.length > 0)
    return {
      decision: coverage.isOutdated ? 'wait' : 'stop',
      findings: [`The answer is partial. ${coverage.problems.join(' ')}`],
      notes: [],
    };
  const given = accept.flatMap(it => parseAcceptance(it) ?? []);
  const affected = apps.filter(it => labelsOf(it.impact)[0] !== 'none');
  const found = affected.flatMap(app => {
    const names = [nameOf(app), app.id.toLowerCase()];
    const accepted = given
      .filter(it => names.includes(it.app))
      .map(it => it.accepts);
    return findingsOf(app, accepted).map(text => ({
      text,
      mayRecover: app.mayRecover || app.hasReturningPod,
    }));
  });
  const notes = affected.flatMap(noteOf).slice(0, MAX_FINDINGS);
  if (found.length === 0) return { decision: 'proceed', findings: [], notes };
  const standing = found.filter(it => !it.mayRecover);
  return {
    decision: standing.length > 0 ? 'stop' : 'wait',
    findings: (standing.length > 0 ? standing : found)
      .slice(0, MAX_FINDINGS)
      .map(it => it.text),
    notes,
  };
}
