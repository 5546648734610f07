import {
  AppView,
  IdentityView,
  PodView,
  ReplacementView,
} from '@stateful-apps/backstage-plugin-common';
import { Tone } from '../../../model/appearance';
import { createFact, Fact } from '../../../model/Fact';
import { Translate } from '../../../translations/Translate';

/** The state of a replica's pod. */
export function podFacts(
  identity: IdentityView,
  { kind }: Pick<AppView, 'kind'>,
  t: Translate,
): Fact[] {
  const object = `Pod/${identity.name}`;
  const { pod, replaced, turn, waitsFor } = identity;
  const facts: Fact[] = [];

  if (pod) {
    facts.push(phaseFact(pod, object, t), ...reasonFacts(pod, object));
    facts.push(
      createFact(
        'restarts',
        t('board.pod.restarts', { count: pod.restarts }),
        ['containerStatuses', 'initContainerStatuses'].map(list => ({
          object,
          field: `status.${list}[*].restartCount`,
        })),
        { tone: pod.restarts > 0 ? 'plain' : 'quiet' },
      ),
    );
  } else {
    facts.push(
      createFact(
        'phase',
        t('board.pod.none'),
        { object, field: 'metadata.name' },
        { tone: 'warn' },
      ),
    );
  }
  if (waitsFor) {
    facts.push(
      createFact(
        'waits',
        t('board.pod.waitsFor', { what: waitsFor }),
        { object: 'StatefulSet', field: 'spec.podManagementPolicy' },
        { tone: 'busy' },
      ),
    );
  }
  if (pod && pod.revision !== 'only') {
    facts.push(revisionFact(pod.revision, object, t));
  }
  if (turn) {
    facts.push(
      createFact(
        'turn',
        t('board.pod.turn', { at: String(turn.at), of: String(turn.of) }),
        { object: 'StatefulSet', field: 'spec.updateStrategy' },
        { tone: 'quiet' },
      ),
    );
  }
  if (replaced) facts.push(replacedFact(replaced, kind, object, t));
  return facts;
}

function replacedFact(
  replaced: ReplacementView,
  kind: AppView['kind'],
  object: string,
  t: Translate,
): Fact {
  const { at, fromUid: uid } = replaced;
  const claim = t(`board.pod.claim.${replaced.claim}`);
  const details: string[] = [t('board.pod.replacedDetail', { uid, claim })];
  if (kind === 'consul') {
    const nodeId = t(`board.pod.nodeId.${replaced.nodeId}`);
    details.push(t('board.pod.replacedNodeId', { nodeId }));
  }
  return createFact(
    'replaced',
    t('board.pod.replacedAt', { uid: uid.slice(0, 8) }),
    { object, field: 'metadata.uid', at },
    { tone: 'quiet', since: at, detail: details.join(' ') },
  );
}

function phaseFact(pod: PodView, object: string, t: Translate): Fact {
  const { phase, createdAt: since } = pod;
  const detail = t('board.pod.uid', { uid: pod.uid });
  if (pod.deletionAt) {
    return createFact(
      'phase',
      t('board.pod.terminating', { time: pod.deletionAt }),
      { object, field: 'metadata.deletionTimestamp' },
      { tone: 'busy', detail },
    );
  }
  const sources = [
    { object, field: 'status.phase' },
    { object, field: 'status.conditions[type=Ready]' },
    { object, field: 'metadata.uid' },
  ];
  if (phase === 'Running' && pod.ready) {
    return createFact('phase', t('board.pod.ready', { phase }), sources, {
      since,
      detail,
    });
  }
  const text = phase === 'Running' ? t('board.pod.notReady', { phase }) : phase;
  const tone: Tone = phase === 'Failed' ? 'bad' : 'warn';
  return createFact('phase', text, sources, { tone, since, detail });
}

function reasonFacts(pod: PodView, object: string): Fact[] {
  if (!pod.reason) return [];
  const source = {
    object,
    field: 'status.containerStatuses[*].state.waiting.reason, status.reason',
  };
  return [
    createFact('reason', pod.reason, source, {
      tone: 'warn',
      detail: pod.message,
    }),
  ];
}

function revisionFact(
  revision: 'current' | 'update' | 'other',
  object: string,
  t: Translate,
): Fact {
  return createFact(
    'revision',
    t(`board.pod.${revision}Revision`),
    { object, field: 'metadata.labels[controller-revision-hash]' },
    { tone: revision === 'update' ? 'quiet' : 'busy' },
  );
}
