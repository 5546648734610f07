import { describeExpiry, SetupCheck, SetupConsulToken } from '../common';
import { SetupAppFacts, SetupTrial } from './facts';
import { Finding, OUT_OF_TIME, sentence } from './findings';

/** A policy may grant these only for the servers' names, which is enough. */
const BY_NAME = ['agent:read', 'node:read'];

/** A pod that is gone, busy or without a leader says nothing about the setup. */
const INCONCLUSIVE = ['not-found', 'conflict', 'throttled', 'timeout'];

/** The finding of a request that failed or was not sent; `undefined` if it worked. */
function assessTrial(
  { pod, failure }: SetupTrial,
  action: string,
  fix?: string,
): Finding | undefined {
  const again = 'Run the check again when the app is healthy.';
  if (!pod) {
    const message = 'No server is running.';
    return { status: 'not-tested', message, fix: again };
  }
  if (!failure) return undefined;
  if (failure.reason === 'out-of-time') return OUT_OF_TIME;
  const message = `Cannot ${action} ${pod}: ${sentence(failure.message)}`;
  const isInconclusive =
    INCONCLUSIVE.includes(failure.reason ?? '') ||
    /connection refused|is not running/i.test(failure.message);
  if (isInconclusive) return { status: 'not-tested', message, fix: again };
  return { status: 'failed', message, ...(fix && { fix }) };
}

function assessExec({
  exec,
  restore,
}: Required<SetupAppFacts>['repair']): Finding {
  const failed = assessTrial(
    exec,
    'run a command in',
    'Repairs require pods/exec, which an admission policy or a proxy without WebSockets can block, and a Consul image with a shell.',
  );
  if (failed) return failed;
  const ran = `Ran a command in ${exec.pod}.`;
  const blocked = restore && assessTrial(restore, 'restore a snapshot through');
  if (!blocked) {
    const message = `${ran} A snapshot could be restored through it.`;
    return { status: 'passed', message };
  }
  // Repairs other than restores and rebuilds still work.
  const status = blocked.status === 'failed' ? 'warning' : blocked.status;
  return { ...blocked, status, message: `${ran} ${blocked.message}` };
}

function assessSnapshot(trial: SetupTrial): Finding {
  return (
    assessTrial(trial, 'get a snapshot from') ?? {
      status: 'passed',
      message: `${trial.pod} began to send a snapshot. It was not stored.`,
    }
  );
}

type Rated = Pick<Finding, 'status' | 'message'>;

function assessToken(token: SetupConsulToken, now: string): Rated {
  const { setting, missing = [], refusal, expiresAt } = token;
  if (refusal) {
    const message = `Consul refused ${setting}: ${sentence(refusal)}`;
    return { status: 'failed', message };
  }
  if (missing.length > 0) {
    const isByName =
      setting === 'token' && missing.every(it => BY_NAME.includes(it));
    return {
      status: isByName ? 'warning' : 'failed',
      message: `${setting} lacks ${missing.join(', ')}${isByName ? ' for all names' : ''}.`,
    };
  }
  const expiry = expiresAt && describeExpiry({ expiresAt }, Date.parse(now));
  return {
    status: expiry && expiry.state !== 'valid' ? 'warning' : 'passed',
    message: `${setting} has its ACL permissions${expiry ? `, and ${expiry.text}` : ''}.`,
  };
}

function assessTokens(
  { tokens: trial, repair, usesAcls, chartFix }: SetupAppFacts,
  now: string,
): Finding | undefined {
  const { tokens = [], problem, isUnverified } = trial.value ?? {};
  // Without ACLs, no token is needed, whatever became of the request.
  if (!usesAcls && tokens.length === 0) return undefined;
  const failed = assessTrial(trial, 'test the tokens on');
  if (failed) return failed;
  const has = (setting: string) => tokens.some(it => it.setting === setting);
  const rated = tokens.map(token => assessToken(token, now));
  const add = (status: Finding['status'], message: string) =>
    rated.push({ status, message });
  if (problem) add('failed', sentence(problem));
  else if (!has('token') && !has('snapshotToken')) {
    add(
      'failed',
      "ACLs are enabled and no token is set, so the app's state is unknown.",
    );
  } else if (usesAcls && repair && !has('repairToken')) {
    add(
      'warning',
      'No repairToken is set, so some maintenance operations are refused.',
    );
  }
  const needsFix = rated.some(it => it.status !== 'passed');
  if (isUnverified) {
    add(
      'warning',
      'The app has no TLS, so its management token is sent without verifying the server.',
    );
  }
  const status = (['failed', 'warning'] as const).find(worst =>
    rated.some(it => it.status === worst),
  );
  const fix = [
    needsFix &&
      ((tokens.length === 0 && chartFix) ||
        'Set or correct the tokens in statefulApps.clusters[].consul before an outage, because Consul cannot create one without a leader; see dist-packages/docs/consul-access.md#tokens.'),
    isUnverified &&
      'Use TLS for this app; see dist-packages/docs/consul-access.md#settings.',
  ]
    .filter(Boolean)
    .join(' ');
  return {
    status: status ?? 'passed',
    message: rated.map(it => it.message).join(' '),
    ...(fix && { fix }),
  };
}

/** Whether what a repair and a backup of one Consul app will need works now. */
export function assessConsulApp(
  facts: SetupAppFacts,
  now: string,
): SetupCheck[] {
  const { app, repair, snapshot } = facts;
  const tokens = assessTokens(facts, now);
  // An app that is only viewed needs no token. One that is set must still work.
  if (
    tokens?.status === 'failed' &&
    !repair &&
    !snapshot &&
    !facts.tokens.value?.tokens.length &&
    !facts.tokens.value?.problem
  )
    tokens.status = 'warning';
  const rows: Array<[string, string, Finding | undefined]> = [
    ['tokens', 'Consul tokens of', tokens],
    ['exec', 'Commands in', repair && assessExec(repair)],
    ['snapshot', 'Snapshot of', snapshot && assessSnapshot(snapshot)],
  ];
  return rows.flatMap(([id, title, finding]) =>
    finding
      ? [{ id: `${id}/${app}`, title: `${title} ${app}`, ...finding }]
      : [],
  );
}
