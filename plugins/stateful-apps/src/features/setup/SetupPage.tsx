import {
  Content,
  ContentHeader,
  Link,
  Progress,
} from '@backstage/core-components';
import { useApi } from '@backstage/core-plugin-api';
import Typography from '@material-ui/core/Typography';
import { SetupView } from '@stateful-apps/backstage-plugin-common';
import useAsyncRetry from 'react-use/esm/useAsyncRetry';
import { statefulAppsApiRef } from '../../api';
import { Button } from '../../components/Button';
import { StateMessage } from '../../components/StateMessage';
import { Sentence } from '../../components/Time';
import { useText } from '../../hooks/useText';
import { failureModel } from '../../model/failureModel';
import { visibleText } from '../../model/text';
import { OpenManual } from '../manual/ReasonLink';
import { CheckTable } from './CheckTable';
import { SETUP_TONES, tallyText } from './model';
import { TestAlert } from './TestAlert';

function Summary({ view }: { view: SetupView }) {
  const t = useText();
  return (
    <StateMessage
      tone={SETUP_TONES[view.status]}
      title={`${t('setup.title')}: ${t(`setup.headline.${view.status}`)}`}
    >
      <Typography gutterBottom>{tallyText(view, t)}</Typography>
      <Typography variant="body2">
        <Sentence text={t('setup.asOf', { time: view.asOf })} />
      </Typography>
    </StateMessage>
  );
}

function Failure({ error }: { error: Error }) {
  const t = useText();
  const { kind, next, details } = failureModel(error, t);
  const isDenied = kind === 'not-allowed';
  return (
    <StateMessage
      tone={isDenied ? 'unknown' : 'bad'}
      title={isDenied ? t('setup.notAllowed') : t('setup.error')}
    >
      {!isDenied && <Typography paragraph>{next}</Typography>}
      <Typography>{visibleText(details)}</Typography>
    </StateMessage>
  );
}

/** Runs the setup check when it opens, and shows each result with its fix. */
export function SetupPage() {
  const api = useApi(statefulAppsApiRef);
  const t = useText();
  const { value, error, loading, retry } = useAsyncRetry(
    async () => api.checkSetup?.(),
    [api],
  );
  // An earlier result is hidden during a run, because it may no longer be true.
  const view = loading || error ? undefined : value;
  return (
    <Content>
      <ContentHeader
        title={`${t('setup.title')} | ${t('title')}`}
        titleComponent={<Link to="..">{t('fleet.backToAll')}</Link>}
      >
        {/* Never disabled, so that it keeps the focus. `retry` ignores clicks during a run. */}
        <Button variant="outlined" color="primary" onClick={retry}>
          {t('setup.again')}
        </Button>
      </ContentHeader>
      <div role="status">
        {loading && (
          <>
            <Typography paragraph>{t('setup.running')}</Typography>
            <Progress aria-label={t('setup.title')} />
          </>
        )}
        {!loading && error && <Failure error={error} />}
        {!api.checkSetup && <Typography>{t('setup.unsupported')}</Typography>}
        {view && <Summary view={view} />}
      </div>
      {view && <CheckTable checks={view.checks} />}
      {view?.checks.some(it => it.id === 'alerts') && <TestAlert />}
      {view?.clusters.map(({ name, checks }) => (
        <CheckTable key={name} cluster={name} checks={checks} />
      ))}
      <OpenManual />
    </Content>
  );
}
