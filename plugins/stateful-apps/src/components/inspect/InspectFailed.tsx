import Alert from '@material-ui/lab/Alert';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { Inspected } from '../../features/board/InspectButtons';

/** What of a pod could not be read, why, and what it needs. */
export function InspectFailed(props: {
  app: AppRef;
  what: Inspected;
  podName: string;
  error: Error;
}) {
  const { app, what, podName, error } = props;
  const t = useText();
  return (
    <Alert severity="error">
      {t('board.inspect.failed', {
        what: t(`board.inspect.${what}`),
        name: `${app.namespace}/${podName}`,
        cluster: app.cluster,
        message: visibleText(error.message),
      })}
    </Alert>
  );
}
