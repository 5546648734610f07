import { useApi } from '@backstage/core-plugin-api';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { statefulAppsApiRef } from '../../api';
import { errorMessage } from '../../api/saidBy';
import { loadTimeline } from '../../features/timeline/useTimeline';
import { useText } from '../../hooks/useText';
import { timelineMarkdown } from '../../viewModel/timelineMarkdown';
import { visibleText } from '../../model/text';
import { saveFile } from '../saveFile';
import { TextButton } from '../TextButton';

const useStyles = makeStyles(
  theme => ({ button: { marginLeft: theme.spacing(2) } }),
  { name: 'StatefulAppsSaveTimeline' },
);

/** Saves all that is kept of a timeline, also what is not shown, for a post-mortem. */
export function SaveTimeline({ app }: { app: AppRef }) {
  const api = useApi(statefulAppsApiRef);
  const classes = useStyles();
  const t = useText();
  const [{ error, loading }, save] = useAsyncFn(async () => {
    const { items } = await loadTimeline(api, app, Infinity);
    const text = timelineMarkdown(app, items, t);
    saveFile(`timeline-${app.namespace}-${app.name}.md`, text);
  }, [api, app, t]);
  return (
    <>
      <span className={classes.button}>
        <TextButton disabled={loading} onClick={save}>
          {t('timeline.export')}
        </TextButton>
      </span>
      {error && (
        <Alert severity="error">
          {t('timeline.exportFailed', {
            message: visibleText(errorMessage(error)),
          })}
        </Alert>
      )}
    </>
  );
}
