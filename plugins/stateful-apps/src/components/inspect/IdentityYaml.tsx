import { Progress } from '@backstage/core-components';
import { ManifestYaml } from '@backstage/plugin-kubernetes-react';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { useKubernetesRead } from '../../features/inspect/useKubernetesRead';
import { useSnippetStyles } from '../useSnippetStyles';
import { InspectFailed } from './InspectFailed';

/** The manifest of a pod, read when it is opened. */
export function IdentityYaml(props: { app: AppRef; podName: string }) {
  const { app, podName } = props;
  const classes = useSnippetStyles();
  const { value, error } = useKubernetesRead(
    app.cluster,
    `/api/v1/namespaces/${app.namespace}/pods/${podName}`,
  );

  if (error) {
    return (
      <InspectFailed app={app} what="yaml" podName={podName} error={error} />
    );
  }
  if (!value) return <Progress />;
  return (
    <div className={classes.snippet}>
      <ManifestYaml object={value} />
    </div>
  );
}
