import LinearProgress from '@material-ui/core/LinearProgress';
import Typography from '@material-ui/core/Typography';
import { StateMessage } from '../../components/StateMessage';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { createFailure } from './createFailure';
import { PreflightFindings } from '../../scaffolder/PreflightFindings';
import { PreflightState } from './usePreflight';

/** What looking at the cluster has shown, in one message with all findings. */
export function PreflightResult({ state }: { state: PreflightState }) {
  const t = useText();
  if (state.status === 'running') {
    return (
      <div role="status" aria-label={t('create.preflight.running')}>
        <LinearProgress aria-hidden />
        <Typography variant="body2">{t('create.preflight.running')}</Typography>
      </div>
    );
  }
  if (state.status === 'invalid') {
    return (
      <StateMessage
        role="alert"
        tone="bad"
        title={t('create.preflight.invalid')}
      >
        <Typography paragraph>{t('create.preflight.invalidNext')}</Typography>
        <ul>
          {state.problems.map(problem => (
            <li key={problem}>{visibleText(problem)}</li>
          ))}
        </ul>
      </StateMessage>
    );
  }
  if (state.status === 'failed') {
    const { isRefusal, next, details } = createFailure(state.error, t);
    return (
      <StateMessage
        role="alert"
        tone="unknown"
        title={t('create.preflight.failed')}
      >
        <Typography paragraph>{next}</Typography>
        {!isRefusal && (
          <Typography paragraph>{t('create.preflight.failedNext')}</Typography>
        )}
        <Typography variant="body2" color="textSecondary">
          {t('failed.details')}: {visibleText(details)}
        </Typography>
      </StateMessage>
    );
  }
  const { allowed, findings } = state.report;
  if (!allowed) {
    return (
      <StateMessage
        role="alert"
        tone="bad"
        title={t('create.preflight.refused')}
      >
        <Typography paragraph>{t('create.preflight.refusedNext')}</Typography>
        <PreflightFindings findings={findings} />
      </StateMessage>
    );
  }
  const isClear = findings.every(({ level }) => level === 'pass');
  return (
    <StateMessage
      tone={isClear ? 'good' : 'warn'}
      title={t(
        isClear
          ? 'create.preflight.allowed'
          : 'create.preflight.allowedWarnings',
      )}
    >
      <Typography paragraph>
        {t(
          isClear
            ? 'create.preflight.allowedNext'
            : 'create.preflight.allowedWarningsNext',
        )}
      </Typography>
      <PreflightFindings findings={findings} />
    </StateMessage>
  );
}
