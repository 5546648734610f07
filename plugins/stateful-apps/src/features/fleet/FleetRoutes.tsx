import { Route, Routes } from 'react-router-dom';
import { AppPage } from './AppPage';
import { Fleet } from './Fleet';

/** What is below the path of the page: all apps, and the board of each. */
export function FleetRoutes() {
  return (
    <Routes>
      <Route path="/" element={<Fleet />} />
      <Route path="/:cluster/:namespace/:name" element={<AppPage />} />
    </Routes>
  );
}
