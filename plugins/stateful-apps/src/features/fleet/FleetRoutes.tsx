import { Content, Link } from '@backstage/core-components';
import Typography from '@material-ui/core/Typography';
import { Route, Routes } from 'react-router-dom';
import { FreshStyles } from '../../components/FreshStyles';
import { useText } from '../../hooks/useText';
import { NodesPage } from '../nodes/NodesPage';
import { SetupPage } from '../setup/SetupPage';
import { ActivityPage } from './ActivityPage';
import { AppPage } from './AppPage';
import { Fleet } from './Fleet';

function PageNotFound() {
  const t = useText();
  return (
    <Content>
      <Typography role="alert">
        {t('fleet.noPage')}{' '}
        <Link to=".." underline="always">
          {t('fleet.caption')}
        </Link>
      </Typography>
    </Content>
  );
}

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
        <Route path="*" element={<PageNotFound />} />
      </Routes>
    </FreshStyles>
  );
}
