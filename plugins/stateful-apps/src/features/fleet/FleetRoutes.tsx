import { Route, Routes } from 'react-router-dom';
import { FreshStyles } from '../../components/FreshStyles';
import { NodesPage } from '../nodes/NodesPage';
import { SetupPage } from '../setup/SetupPage';
import { ActivityPage } from './ActivityPage';
import { AppPage } from './AppPage';
import { Fleet } from './Fleet';

/** The routes of the fleet page: the list, the nodes, the activity, the setup check and the board of each app. */
export function FleetRoutes() {
  return (
    <FreshStyles>
      <Routes>
        <Route path="/" element={<Fleet />} />
        <Route path="/nodes" element={<NodesPage />} />
        <Route path="/activity" element={<ActivityPage />} />
        <Route path="/setup" element={<SetupPage />} />
        <Route path="/:cluster/:namespace/:name" element={<AppPage />} />
      </Routes>
    </FreshStyles>
  );
}
