import { Link } from '@backstage/core-components';
import Box from '@material-ui/core/Box';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import {
  LostAppView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  appPagePath,
  describeUnknown,
  formatAppName,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Section } from '../../components/Section';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { RetainedSets } from '../protection/RetainedSets';
import { NewestBackups } from './NewestBackups';

/** Which copies an app has outside its cluster. */
function Copies({ app }: { app: LostAppView }) {
  const t = useText();
  const { retained, backups, unknown } = app;
  const sets = (retained?.items.length ?? 0) + (retained?.omitted ?? 0);
  const sentences = [
    sets > 0 && t('lostApp.sets', { count: sets }),
    backups.length > 0 && t('deletedApp.backups', { count: backups.length }),
    describeUnknown(unknown),
  ];
  return <>{sentences.filter(Boolean).join(' ') || t('lostApp.nothing')}</>;
}

function LostAppAlert(props: { app: LostAppView; hasLink?: boolean }) {
  const { ref, reason } = props.app;
  const t = useText();
  return (
    <Alert severity="warning">
      <AlertTitle>
        {t(`lostApp.${reason}`, { app: visibleText(formatAppName(ref)) })}
      </AlertTitle>
      {t('lostApp.mayRun')} <Copies app={props.app} />{' '}
      {props.hasLink && (
        <Link underline="always" to={appPagePath(ref)}>
          {t('lostApp.open')}
        </Link>
      )}
    </Alert>
  );
}

/** An entity's apps whose cluster may be lost, each with a link to its page. */
export function LostAppAlerts({ apps = [] }: { apps?: LostAppView[] }) {
  return (
    <>
      {apps.map(app => (
        <Box key={stringifyAppRef(app.ref)} mb={1}>
          <LostAppAlert app={app} hasLink />
        </Box>
      ))}
    </>
  );
}

/** The same for the fleet, with one line for each app. */
export function LostApps({ apps }: { apps: LostAppView[] }) {
  const t = useText();
  return (
    <Section
      heading="h2"
      title={t('lostApp.title')}
      description={t('lostApp.description')}
    >
      <Typography component="ul" variant="body2">
        {apps.map(app => (
          <li key={stringifyAppRef(app.ref)}>
            <Link underline="always" to={appPagePath(app.ref)}>
              {visibleText(formatAppName(app.ref))}
            </Link>
            : <Copies app={app} />
          </li>
        ))}
      </Typography>
    </Section>
  );
}

/** An app whose cluster may be lost, with the steps that restore it on another. */
export function LostApp({ app }: { app: LostAppView }) {
  const t = useText();
  const { namespace, name } = app.ref;
  return (
    <Box mb={2}>
      <LostAppAlert app={app} />
      {app.retained && (
        <Section heading="h2" title={t('lostApp.setsTitle')}>
          <Typography component="ol" variant="body2">
            <li>{t('lostApp.connect')}</li>
            <li>{t('lostApp.import')}</li>
            <li>{t('lostApp.create', { namespace, name })}</li>
            <li>{t('lostApp.restore')}</li>
          </Typography>
          <RetainedSets sets={app.retained} />
        </Section>
      )}
      <NewestBackups backups={app.backups} next={t('lostApp.restoreBackup')} />
    </Box>
  );
}
