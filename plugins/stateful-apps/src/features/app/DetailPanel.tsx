import { Progress } from '@backstage/core-components';
import { AppView, RepairsView } from '@stateful-apps/backstage-plugin-common';
import { lazy, Suspense } from 'react';
import { useNavigate } from 'react-router-dom';
import { QueryResult } from '../../hooks/useAppQuery';
import { useText } from '../../hooks/useText';
import { AddressAndImages } from '../board/AddressAndImages';
import { setFacts } from '../board/model/statefulSet';
import { OtherMembers } from '../board/OtherMembers';
import { SetSection } from '../board/SetSection';
import { Settings } from '../board/Settings';
import { WhatIf } from '../forecast/WhatIf';
import { HistoryLanes } from '../history/HistoryLanes';
import { Timeline } from '../history/timeline/Timeline';
import { Logs } from '../logs/Logs';
import { PastRepairs } from '../operations/PastRepairs';
import { Placement } from '../placement/Placement';
import { ProtectionPanel } from '../protection/ProtectionPanel';
import { Advice } from '../recommendations/Advice';
import { ServerViews } from '../serverViews/ServerViews';
import { Volumes } from '../volumes/Volumes';
import { Description } from './Description';
import { SubTabs } from './subTabs';

const RaftTrends = lazy(() =>
  import('../history/trends/RaftTrends').then(it => ({
    default: it.RaftTrends,
  })),
);
const VolumeTrends = lazy(() =>
  import('../history/trends/VolumeTrends').then(it => ({
    default: it.VolumeTrends,
  })),
);

/** The content of a sub-tab other than Overview. */
export function DetailPanel(props: {
  view: AppView;
  tabs: SubTabs;
  repairs: QueryResult<RepairsView>;
}) {
  const { view, tabs, repairs } = props;
  const t = useText();
  const navigate = useNavigate();
  const loading = <Progress aria-label={t('board.inspect.loading')} />;
  switch (tabs.current) {
    case 'volumes':
      return (
        <>
          <Volumes view={view} />
          <Suspense fallback={loading}>
            <VolumeTrends view={view} />
          </Suspense>
        </>
      );
    case 'raft':
      return (
        <>
          <ServerViews view={view} />
          <Suspense fallback={loading}>
            <RaftTrends view={view} />
          </Suspense>
          <OtherMembers members={view.otherMembers} />
        </>
      );
    case 'protection':
      return <ProtectionPanel view={view} />;
    case 'logs':
      return (
        <Logs
          view={view}
          pods={tabs.pods}
          filter={tabs.logFilter}
          onFilter={tabs.setLogFilter}
          onPods={pods =>
            navigate(tabs.linkTo('logs', pods), { replace: true })
          }
        />
      );
    case 'history':
      return (
        <>
          <HistoryLanes view={view} />
          <PastRepairs view={view} repairs={repairs} />
          <Timeline view={view} />
        </>
      );
    case 'what-if':
      return <WhatIf view={view} />;
    case 'recommendations':
      return <Advice view={view} />;
    case 'config':
      return (
        <>
          <Description view={view} />
          <AddressAndImages view={view} />
          <SetSection rows={setFacts(view, t)} asOf={view.asOf} />
          <Placement view={view} />
          <Settings settings={view.settings} />
        </>
      );
    default:
      return null;
  }
}
