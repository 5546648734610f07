import { Content, ContentHeader, Link } from '@backstage/core-components';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { useParams } from 'react-router-dom';
import { useStatefulApp } from '../../hooks/useStatefulApp.part';
import { useText } from '../../hooks/useText';
import { AppBoard } from '../../features/app/AppBoard';
import { AppOwner } from '../../features/fleet/AppPage';
import { OpenManual } from '../../features/manual/ReasonLink';

/** The board of one app by its address, whether or not an entity claims it. */
export function AppPage() {
  const { cluster = '', namespace = '', name = '' } = useParams();
  const app: AppRef = { cluster, namespace, name };
  const t = useText();
  const state = useStatefulApp(app);
  const view = 'data' in state ? state.data : undefined;
  return (
    <Content>
      <ContentHeader
        titleComponent={<Link to="..">{t('fleet.backToAll')}</Link>}
      >
        {view && <AppOwner app={app} entityRefs={view.entityRefs} />}
      </ContentHeader>
      <AppBoard app={app} />
      <OpenManual />
    </Content>
  );
}
