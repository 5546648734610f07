import { Content, ContentHeader, Link } from '@backstage/core-components';
import { EntityRefLink } from '@backstage/plugin-catalog-react';
import { makeStyles } from '@material-ui/core/styles';
import {
  ANNOTATION_STATEFULSET,
  AppRef,
  LABEL_ENTITY,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { useParams } from 'react-router-dom';
import { StatefulAppsApi } from '../../api/StatefulAppsApi';
import { Collapsible } from '../../components/Collapsible';
import { CopyButton } from '../../components/Copy';
import { toneColor } from '../../components/useToneStyles';
import { useAppQuery } from '../../hooks/useAppQuery';
import { useStatefulApp } from '../../hooks/useStatefulApp';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { AppBoard } from '../app/AppBoard';
import { OpenManual } from '../manual/ReasonLink';

const useStyles = makeStyles(
  theme => ({
    root: {
      fontFamily: theme.typography.fontFamily,
      fontSize: '0.875rem',
      color: toneColor('quiet', theme),
      overflowWrap: 'anywhere',
    },
    line: { color: theme.palette.text.primary },
  }),
  { name: 'StatefulAppsAppOwner' },
);

/** An app's entities, or the annotation that would link an entity to it. */
function AppOwner(props: { app: AppRef; entityRefs: string[] }) {
  const { app, entityRefs } = props;
  const classes = useStyles();
  const t = useText();
  if (entityRefs.length > 0) {
    return (
      <div className={classes.root}>
        {entityRefs.map(ref => (
          <div key={ref}>
            <EntityRefLink entityRef={ref} />
          </div>
        ))}
      </div>
    );
  }
  const claimLine = `${ANNOTATION_STATEFULSET}: ${stringifyAppRef(app)}`;
  return (
    <div className={classes.root}>
      <Collapsible show={t('fleet.showLink')} hide={t('fleet.hideLink')}>
        <div>
          {t('fleet.claimHint')}{' '}
          <code className={classes.line}>{visibleText(claimLine)}</code>
          <CopyButton
            text={claimLine}
            label={t('fleet.claimLine', { app: visibleText(app.name) })}
          />
        </div>
        <div>
          {t('fleet.ownersHint')}{' '}
          <code className={classes.line}>
            {LABEL_ENTITY}: component.{'<namespace>.<name>'}
          </code>
        </div>
      </Collapsible>
    </div>
  );
}

const countClusters = async (api: StatefulAppsApi) =>
  (await api.listApps({ limit: 1 })).clusters.length;

/** The board of the app that the URL names, with or without an entity. */
export function AppPage() {
  const { cluster = '', namespace = '', name = '' } = useParams();
  const app: AppRef = { cluster, namespace, name };
  const t = useText();
  const state = useStatefulApp(app);
  const { value: clusters } = useAppQuery(app, 0, countClusters);
  const view = 'data' in state ? state.data : undefined;
  return (
    <Content>
      <ContentHeader
        title={t('board.subtitle', { ...app })}
        titleComponent={<Link to="..">{t('fleet.backToAll')}</Link>}
      >
        {view && <AppOwner app={app} entityRefs={view.entityRefs} />}
      </ContentHeader>
      <AppBoard
        key={stringifyAppRef(app)}
        app={app}
        hasOtherClusters={clusters !== 1}
      />
      <OpenManual />
    </Content>
  );
}
