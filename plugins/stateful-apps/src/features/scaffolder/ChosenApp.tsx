import { Link, Progress } from '@backstage/core-components';
import Box from '@material-ui/core/Box';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import { AppRef, AppView } from '@stateful-apps/backstage-plugin-common';
import {
  appLink,
  neededRecovery,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ReactNode } from 'react';
import { InlineCode } from '../../components/InlineCode';
import { LoadError } from '../../components/LoadError';
import { useIsOutdated } from '../../components/useIsOutdated';
import { ServerClock } from '../../hooks/useNow';
import { useStatefulApp } from '../../hooks/useStatefulApp';
import { useTemplateLink } from '../../hooks/useTemplateLink';
import { useText } from '../../hooks/useText';
import { headlineModel } from '../../model/headlineModel';
import { visibleSentence } from '../../model/text';

const TEMPLATES = {
  quorum: 'repair-consul-cluster',
  restore: 'restore-consul-cluster',
};

type Recovery = keyof typeof TEMPLATES;

const SEVERITIES = {
  healthy: 'info',
  healing: 'info',
  unknown: 'warning',
  'needs-person': 'error',
} as const;

/** The app that a form value names, if the value is complete. */
export function readApp(value: unknown): AppRef | undefined {
  const { cluster, namespace, name } = (value ?? {}) as Partial<AppRef>;
  return cluster && namespace && name
    ? { cluster, namespace, name }
    : undefined;
}

/** The live status of a form's app, with a link to it. */
export function ChosenApp(props: {
  app: AppRef;
  /** What the form does. If the app needs the other recovery, the status links there. */
  operation?: Recovery;
  /** Replaces the status, and gets it to show if it adds something. */
  children?: (view: AppView, status: ReactNode) => ReactNode;
}) {
  const { app, operation } = props;
  const t = useText();
  const state = useStatefulApp(app);
  const isOutdated = useIsOutdated(state);
  if (state.status === 'connecting') return <Progress />;
  if (state.status === 'failed') return <LoadError error={state.error} />;
  if (state.status === 'gone')
    return <Alert severity="error">{visibleSentence(state.reason)}</Alert>;
  const view = state.data;
  const { word, sentence, next } = headlineModel(view, t);
  const missing = view.backup?.missingData?.message;
  const needed = neededRecovery(view);
  const status = (
    <Box mb={2}>
      <Alert
        role="status"
        severity={missing ? 'warning' : SEVERITIES[view.verdict.state]}
      >
        <AlertTitle>
          {isOutdated ? t('state.lastKnown', { state: word }) : word}
        </AlertTitle>
        <InlineCode
          text={[sentence, next?.sentence, missing && visibleSentence(missing)]
            .filter(Boolean)
            .join(' ')}
        />{' '}
        <Link
          to={appLink(app, undefined)}
          target="_blank"
          color="inherit"
          underline="always"
        >
          {t('recoveryForm.open', { ...app })}
        </Link>
        {operation && needed && needed !== operation && (
          <OtherRecovery app={app} needed={needed} />
        )}
      </Alert>
    </Box>
  );
  return (
    <ServerClock.Provider value={state.ahead}>
      {props.children ? props.children(view, status) : status}
    </ServerClock.Provider>
  );
}

/** Links to the other template, or else to the app's page, which offers the same recovery. */
function OtherRecovery({ app, needed }: { app: AppRef; needed: Recovery }) {
  const t = useText();
  const template = useTemplateLink(TEMPLATES[needed]);
  const query = new URLSearchParams({ formData: JSON.stringify({ app }) });
  return (
    <Box mt={1} fontWeight="fontWeightBold">
      {t(`recoveryForm.needs.${needed}`)}{' '}
      <Link
        to={template ? `${template}?${query}` : appLink(app, undefined)}
        // The scaffolder would keep this form's page and values for the next template.
        reloadDocument={template !== undefined}
        color="inherit"
        underline="always"
      >
        {t(`recoveryForm.goTo.${needed}`)}
      </Link>
    </Box>
  );
}
