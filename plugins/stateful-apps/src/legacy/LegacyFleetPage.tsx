import { Header, Page } from '@backstage/core-components';
import { FleetRoutes } from '../features/fleet/FleetRoutes';
import { useText } from '../hooks/useText';

/**
 * The fleet page with the `Page` and `Header` that the new frontend system adds
 * automatically.
 */
export function LegacyFleetPage() {
  const t = useText();
  return (
    <Page themeId="tool">
      <Header title={t('title')} />
      <FleetRoutes />
    </Page>
  );
}
