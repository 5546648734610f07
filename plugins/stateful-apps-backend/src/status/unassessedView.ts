import { AppRef, AppView } from '@stateful-apps/backstage-plugin-common';
import { StatefulSetFacts } from '@stateful-apps/backstage-plugin-common/internal';
import { isoTime } from '../lib/clock';
import { redactObjectNames } from './clusterStatus';
import { AppSources } from './gatherInputs';

/**
 * The fallback view if an assessment throws: only the StatefulSet's own fields,
 * without conclusions.
 */
export function unassessedView(
  ref: AppRef,
  set: StatefulSetFacts,
  sources: Pick<AppSources, 'freshness' | 'clock' | 'entityRefs'>,
  revision: number,
): AppView {
  const { podManagementPolicy, updateStrategy } = set;
  return {
    ref,
    kind: set.app.kind,
    ...(set.app.provider && { provider: set.app.provider.id }),
    revision,
    asOf: isoTime(sources.clock),
    verdict: {
      state: 'unknown',
      reason: 'AssessmentFailed',
      sentence:
        'Unknown: the health assessment failed because of a bug in this plugin. The backend log has the error. The assessment is retried automatically.',
      evidence: [],
    },
    set: {
      replicas: set.replicas,
      readyReplicas: set.status.readyReplicas,
      startOrdinal: set.startOrdinal,
      ...(podManagementPolicy === 'Parallel' && { podManagementPolicy }),
      ...(updateStrategy === 'OnDelete' && { updateStrategy }),
      service: set.serviceName,
      serviceHeadless: 'unknown',
      budgets: [],
    },
    protection: { state: 'unknown', reason: 'The assessment failed.' },
    identities: [],
    otherMembers: [],
    leftoverClaims: [],
    settings: set.app.settings,
    notLive: sources.freshness
      .filter(({ state }) => state !== 'live')
      .map(redactObjectNames),
    entityRefs: sources.entityRefs,
  };
}
