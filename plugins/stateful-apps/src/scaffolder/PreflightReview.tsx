import { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import { useEffect } from 'react';
import { useText } from '../hooks/useText';
import { PreflightOptions, PreflightValue } from '../features/scaffolder/values';
import { PreflightResult } from '../features/scaffolder/PreflightReview';
import { PreflightState, usePreflight } from '../features/scaffolder/usePreflight';

const useStyles = makeStyles(
  theme => ({ again: { marginTop: theme.spacing(2), textTransform: 'none' } }),
  { name: 'StatefulAppsPreflightReview' },
);

/** Whether what the form asks for can be created, before anything is written. */
export function PreflightReview(
  props: FieldExtensionComponentProps<PreflightValue, PreflightOptions>,
) {
  const { formContext, formData, onChange, uiSchema, name } = props;
  const t = useText();
  const classes = useStyles();
  // Its own answer is no part of what is asked.
  const { [name]: _own, ...data } = formContext?.formData ?? {};
  const { action, input, unless } = uiSchema['ui:options'] ?? {};
  const { state, again } = usePreflight({ action, input, unless }, data);
  const value = valueOf(state);

  useEffect(() => {
    if (value !== formData) onChange(value);
  }, [value, formData, onChange]);

  return (
    <div>
      <PreflightResult state={state} />
      {state.status !== 'running' && (
        <Button
          variant="outlined"
          color="primary"
          className={classes.again}
          onClick={again}
        >
          {t('create.preflight.again')}
        </Button>
      )}
    </div>
  );
}

function valueOf(state: PreflightState): PreflightValue | undefined {
  switch (state.status) {
    case 'running':
      return undefined;
    case 'invalid':
      return 'refused';
    case 'failed':
      return 'unknown';
    default:
      return state.report.allowed ? 'allowed' : 'refused';
  }
}
