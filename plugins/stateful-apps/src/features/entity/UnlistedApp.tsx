import { Link } from '@backstage/core-components';
import { useApi } from '@backstage/core-plugin-api';
import Alert from '@material-ui/lab/Alert';
import {
  appPagePath,
  formatAppName,
  tryParseAppId,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Navigate, useLocation } from 'react-router-dom';
import useAsync from 'react-use/esm/useAsync';
import { statefulAppsApiRef } from '../../api';
import { BoardSkeleton } from '../../components/BoardSkeleton';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';

/** Stands in for a linked app that the entity does not list, so that no namesake is taken for it. If the app exists, its own page opens. */
export function UnlistedApp({ id }: { id: string }) {
  const t = useText();
  const { search, hash } = useLocation();
  const ref = tryParseAppId(id);
  const api = useApi(statefulAppsApiRef);
  const found = useAsync(async () => {
    const app = tryParseAppId(id);
    return app && api.getApp(app);
  }, [api, id]);
  if (found.loading) return <BoardSkeleton />;
  if (ref && found.value)
    return <Navigate replace to={appPagePath(ref) + search + hash} />;
  return (
    <Alert severity="warning">
      {t('apps.unlisted', { app: visibleText(ref ? formatAppName(ref) : id) })}{' '}
      {ref && (
        <Link underline="always" to={appPagePath(ref) + search + hash}>
          {t('apps.openUnlisted')}
        </Link>
      )}{' '}
      <Link underline="always" to="?">
        {t('apps.showListed')}
      </Link>
    </Alert>
  );
}
