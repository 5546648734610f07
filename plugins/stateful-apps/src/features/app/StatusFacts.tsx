import { Link } from '@backstage/core-components';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useAnswerStyles } from '../../components/useAnswerStyles';
import { useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { QuorumMarks } from './QuorumMarks';
import { quorumFact, storageProblem } from './statusFactsModel';
import { SubTabs } from './subTabs';

/** What the status rests on: the voters, a PVC's problem, or only the pods. */
export function StatusFacts({ view, tabs }: { view: AppView; tabs: SubTabs }) {
  const { line } = useAnswerStyles();
  const tones = useToneStyles();
  const t = useText();
  const quorum = quorumFact(view, t);
  const storage = storageProblem(view, t);
  const { state, checked, sentence } = view.verdict;
  return (
    <>
      {quorum && (
        <span className={line}>
          <Link
            to={tabs.linkTo(view.kind === 'consul' ? 'raft' : 'overview')}
            className={tones[quorum.tone]}
            style={{ display: 'flex', alignItems: 'center', gap: 4 }}
            aria-label={t('app.strip.quorum', { state: quorum.text })}
          >
            {view.quorum?.voters ? <QuorumMarks quorum={view.quorum} /> : null}
            {quorum.text}
          </Link>
        </span>
      )}
      {storage && (
        <span className={line}>
          <Link to={tabs.linkTo('volumes')} className={tones[storage.tone]}>
            {storage.text}
          </Link>
        </span>
      )}
      {state === 'healthy' &&
        checked === 'pods' &&
        !sentence.includes(' checked.') && (
          <span className={line}>{t('app.strip.onlyPods')}</span>
        )}
    </>
  );
}
