import { Route, Routes } from 'react-router-dom';
import { AppPage } from './AppPage';
import { Fleet } from './Fleet';

/** The routes of the fleet page: the list, and the board of each app. */
export function FleetRoutes() {
  return (
    <Routes>
      <Route path="/" element={<Fleet />} />
      <Route path="/:cluster/:namespace/:name" element={<AppPage />} />
    </Routes>
  );
}
