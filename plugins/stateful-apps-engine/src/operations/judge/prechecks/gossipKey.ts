import { listNames, RepairRisk } from '../../../common';
import { evidence } from '../../../status/evidence';
import { locateData } from '../../../status/volumes/dataLocation';
import { JudgedApp, Round } from '../Round';
import { joiningEmpty } from './joinBlockers';
import { Blocker, startFactsOf } from './startBlockers';

/**
 * A server with data uses the keyring in its data directory. An empty one has
 * only the configured key, and cannot read the others' messages unless that is
 * their primary key.
 */
export function findKeyMismatch(
  app: JudgedApp,
  round: Round,
): Blocker | undefined {
  const { set } = app.context;
  // A scale-up reuses a leftover PVC, with its keyring.
  const empty = joiningEmpty(app, round).filter(
    slot =>
      slot.pod ||
      !app.context.claims.has(
        locateData(app.context, slot).volume?.claimName ?? '',
      ),
  );
  if (
    empty.length === 0 ||
    startFactsOf(app.context, round)?.gossipKey !== 'differs'
  )
    return undefined;
  return {
    sentence: `The configured gossip key is not the primary key of the cluster's keyring, so ${listNames(empty.map(it => it.name))} could not join with an empty data directory. Put the primary key back into the configuration, or rotate to the configured key with consul keyring -install and -use.`,
    evidence: [
      evidence(
        `StatefulSet/${set.name}`,
        'encrypt',
        'differs from serf/local.keyring',
      ),
    ],
  };
}

/** A key that could not be compared, in a Secret that is newer than the keyring. */
export function gossipKeyRisk(
  app: JudgedApp,
  rounds: readonly Round[],
): Pick<RepairRisk, 'sentence'> | undefined {
  const { context } = app;
  const round = rounds.find(it => joiningEmpty(app, it).length > 0);
  const facts = round && startFactsOf(context, round);
  const isEncrypted = context.set.app.settings.some(
    ({ name }) => name === 'encrypt',
  );
  if (!facts || facts.gossipKey || !isEncrypted) return undefined;
  const firstStart = Math.min(
    ...context.slots.flatMap(slot => {
      const claim = context.claims.get(
        locateData(context, slot).volume?.claimName ?? '',
      );
      return Date.parse((claim ?? slot.pod)?.creationTimestamp ?? '') || [];
    }),
  );
  const changed = facts.objects.filter(
    ({ kind, changedAt = '' }) =>
      kind === 'Secret' && Date.parse(changedAt) > firstStart,
  );
  return changed.length > 0
    ? {
        sentence: `Secret ${listNames(changed.map(it => it.name))} has changed since the servers first started, and the configured gossip key could not be compared with their keyring. If the keys differ, an empty server cannot join.`,
      }
    : undefined;
}
