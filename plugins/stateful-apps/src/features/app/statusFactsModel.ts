import { AppView } from '@stateful-apps/backstage-plugin-common';
import { Tone } from '../../model/appearance';
import { Translate } from '../../translations/Translate';

interface Value {
  text: string;
  tone: Tone;
}

/** The worst problem of any PVC. A long board can hide its row. */
export function storageProblem(view: AppView, t: Translate): Value | undefined {
  const problems = view.identities
    .flatMap(it => it.volumes)
    .flatMap(({ name, claim, fill }): Value[] => {
      const isLost =
        claim?.phase === 'Lost' ||
        (claim?.phase === 'Missing' && !claim.comesWithPod);
      const state = claim?.deletionAt ? 'deleted' : fill;
      const problem = state ? t(`app.strip.${state}`) : isLost && claim.phase;
      return problem
        ? [
            {
              text: t('app.strip.claim', {
                name: claim?.name ?? name,
                problem,
              }),
              tone: state === 'filling' ? 'warn' : 'bad',
            },
          ]
        : [];
    });
  return problems.find(it => it.tone === 'bad') ?? problems[0];
}

/** How many voters are alive, in an app whose members are queried. */
export function quorumFact(view: AppView, t: Translate): Value | undefined {
  if (view.kind !== 'consul' && !view.provider) return undefined;
  if (view.verdict.reason === 'TwoLeaders')
    return { text: t('app.strip.severalLeaders'), tone: 'bad' };
  const { leader, voters, aliveVoters, canLose } = view.quorum ?? {};
  // Voters that cannot be queried are not counted as alive, but may have a leader.
  const isUncounted = !leader && canLose === undefined;
  if (voters === undefined || aliveVoters === undefined || isUncounted) {
    return { text: t('app.strip.unknown'), tone: 'unknown' };
  }
  const counts = { alive: String(aliveVoters), voters: String(voters) };
  if (!leader) {
    // The count would show a server that does not respond as dead.
    const text = view.identities.some(it => it.reason === 'MemberUnknown')
      ? t('app.strip.noLeaderUncounted')
      : t('app.strip.noLeader', counts);
    return { text, tone: 'bad' };
  }
  return {
    text: t('app.strip.voters', counts),
    // Autopilot removes a lost server, so all of the remaining voters can be alive.
    tone:
      aliveVoters < voters ||
      (aliveVoters < view.set.replicas && view.verdict.state !== 'healthy')
        ? 'warn'
        : 'quiet',
  };
}
