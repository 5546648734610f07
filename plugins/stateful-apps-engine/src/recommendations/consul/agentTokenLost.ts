import {
  ANNOTATION_DISMISSED_RECOMMENDATIONS,
  describeClaims,
  shellCommand,
} from '../../common';
import { keepsAgentTokenOnPvc } from '../../operations/judge/chartTasks';
import { assessConsul } from '../../status/consul/assessConsul';
import { rerunJobStep } from '../../status/consul/helmChart';
import { evidence } from '../../status/evidence';
import { lineagesOf } from '../../status/losses/claimRecord';
import { startedEmpty } from '../../status/volumes/lostData';
import { AdviceCheck } from '../AdviceCheck';

/** Consul does not report whether an agent has a token, so the recommendation ends by itself. */
const REPORTED_MS = 24 * 3_600_000;

/** The Job of an installation covers the PVCs that are created with the StatefulSet. */
const INSTALL_MS = 30_000;

/** A server of the Helm chart recovers from a lost PVC without any plan, so no result names this task. */
export const agentTokenLost: AdviceCheck = {
  reason: 'AgentTokenLost',
  check({ context, set }) {
    if (!keepsAgentTokenOnPvc(context.inputs)) return undefined;
    const since = Math.max(
      context.now - REPORTED_MS,
      Date.parse(set.creationTimestamp ?? '') + INSTALL_MS,
    );
    const claims = context.inputs.claims.filter(
      it =>
        lineagesOf(context).get(it.name)?.spans[1] &&
        startedEmpty(context, it) &&
        Date.parse(it.creationTimestamp ?? '') > since &&
        !/agent[-_]?token[-_]?lost/i.test(
          it.annotations?.[ANNOTATION_DISMISSED_RECOMMENDATIONS] ?? '',
        ),
    );
    // The Job needs a leader, and must not interfere with a repair.
    if (claims.length === 0 || !assessConsul(context).quorum.leader)
      return undefined;
    const names = claims.map(it => it.name);
    return {
      severity: 'low',
      sentence: `${describeClaims(names, 'was', 'were')} replaced. A server on a new PVC has no agent token until the chart's ACL Job runs again.`,
      risk: 'The server votes, but cannot update its catalog entry or its coordinates, and logs "blocked by ACLs".',
      remedy: `${rerunJobStep(set)} The plugin cannot see agent tokens, so dismiss this with the command once the Job has run.`,
      where: "In the chart's release.",
      evidence: claims.map(it =>
        evidence(
          `PersistentVolumeClaim/${it.name}`,
          'metadata.creationTimestamp',
          it.creationTimestamp ?? '',
        ),
      ),
      commands: [
        shellCommand`kubectl -n ${set.namespace} annotate pvc ${names} --overwrite ${ANNOTATION_DISMISSED_RECOMMENDATIONS}=AgentTokenLost`,
      ],
    };
  },
};
