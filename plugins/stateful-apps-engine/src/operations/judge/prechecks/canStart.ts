import { asSentence, grantFix, GuardResult, listNames } from '../../../common';
import { findCertificate } from '../../../status/consul/certificates';
import { AssessContext } from '../../../status/context';
import { NEW_REVISION } from '../../steps/effects';
import { Finding, isUp, JudgedApp, Round } from '../Round';
import { findKeyMismatch } from './gossipKey';
import { findJoinBlocker, findSplit, unreadJoinSettings } from './joinBlockers';
import {
  Blocker,
  findStartBlocker,
  revisionsOf,
  startFactsOf,
  templatesOfNewClaims,
} from './startBlockers';

function unreadFacts(context: AssessContext, round: Round): string[] {
  // A new template is checked once it exists, before the first pod stops.
  if (round.revision === NEW_REVISION) return [];
  const facts = startFactsOf(context, round);
  if (!facts) {
    return [
      "Whether a new pod's ConfigMaps and Secrets exist: the repair credential could not check that.",
    ];
  }
  const unread = facts.objects
    .filter(({ state }) => state === 'unknown')
    .map(({ kind, name }) => `${kind} ${name}`);
  if (unread.length === 0) return [];
  return [
    `${listNames(unread)}, which a new pod requires: the repair credential cannot read ${unread.length > 1 ? 'them' : 'it'}. ${grantFix('repair-checks', context.inputs.ref)}.`,
  ];
}

/** What a new pod reads that no running pod has started with. */
function untriedChanges(context: AssessContext, round: Round): string[] {
  const { pods } = context.inputs;
  if (pods.length === 0) return [];
  const lastStart = Math.max(
    ...pods.map(({ creationTimestamp = '' }) => Date.parse(creationTimestamp)),
  );
  const changed = (startFactsOf(context, round)?.objects ?? [])
    .filter(({ changedAt = '' }) => Date.parse(changedAt) > lastStart)
    .map(({ kind, name }) => `${kind} ${name}`);
  const isNewTemplate = revisionsOf(context, round).some(
    revision => revision && pods.every(pod => pod.revision !== revision),
  );
  const all = [...(isNewTemplate ? ['the pod template'] : []), ...changed];
  return all.length > 0
    ? [
        `Whether the app works with ${listNames(all)}, which changed after its pods started. The plan stops if a new pod fails.`,
      ]
    : [];
}

function notCheckedIn(context: AssessContext, round: Round): string[] {
  const createsClaims = templatesOfNewClaims(context, round).length > 0;
  const certificate = findCertificate(context);
  return [
    ...unreadFacts(context, round),
    ...(certificate && 'error' in certificate
      ? [
          `Whether the server certificate has expired: ${asSentence(certificate.error)}`,
        ]
      : []),
    ...untriedChanges(context, round),
    ...(createsClaims
      ? [
          'Whether the storage provider has volumes for the new PVCs. The plan stops if it does not.',
        ]
      : []),
  ];
}

/** Replacing only pods that are down cannot make anything worse, and may be the fix. */
export function hasNothingToLose(app: JudgedApp, round: Round): boolean {
  return (
    round.replicas === undefined &&
    (round.isForced || round.stopped.every(slot => !isUp(app, slot)))
  );
}

function guardOf(outcome: 'pass' | 'fail', blocker: Blocker): GuardResult {
  return { guard: 'CanStart', outcome, ...blocker };
}

/**
 * Checks that each new pod can start now, and that a Consul server joins this
 * cluster. Running pods prove little: they keep files and connections from an
 * earlier start.
 */
export function checkStart(
  app: JudgedApp,
  allRounds: readonly Round[],
): Finding {
  const { context } = app;
  const rounds = allRounds.filter(({ started }) => started.length > 0);
  if (rounds.length === 0) return {};
  const notChecked = rounds.flatMap(round => [
    ...notCheckedIn(context, round),
    ...unreadJoinSettings(app, round),
  ]);
  let result: Blocker = {
    sentence:
      context.set.app.kind === 'consul'
        ? 'Nothing was found that keeps a new server from starting or joining.'
        : 'Nothing was found that keeps a new pod from starting.',
    evidence: [],
  };
  for (const round of rounds) {
    const mismatch = findKeyMismatch(app, round);
    // A deleted PVC takes the working keyring with it, even if its server is down.
    const split =
      findSplit(app, round) ?? (round.deletedClaims.length > 0 && mismatch);
    if (split) return { guard: guardOf('fail', split), notChecked };
    const blocker =
      findStartBlocker(context, round) ??
      findJoinBlocker(app, round) ??
      mismatch;
    if (!blocker) continue;
    if (!hasNothingToLose(app, round)) {
      return { guard: guardOf('fail', blocker), notChecked };
    }
    result = {
      ...blocker,
      sentence: `No working pod is stopped, but the new pod may fail. ${blocker.sentence}`,
    };
  }
  return { guard: guardOf('pass', result), notChecked };
}

/**
 * The same check for a recovery from quorum loss. It restarts the last copies
 * of the data, so a start that is known to fail always refuses it.
 */
export function checkRecoveryStart(
  app: JudgedApp,
  rounds: readonly Round[],
): GuardResult | undefined {
  const blocker = rounds
    .filter(({ started }) => started.length > 0)
    .map(
      round =>
        findStartBlocker(app.context, round) ?? findJoinBlocker(app, round),
    )
    .find(Boolean);
  return blocker && guardOf('fail', blocker);
}
