import { shellCommand } from '../../lib/shell';
import { StatefulSetFacts } from '../../model';
import { findSource } from '../findSource';

/** Whether the StatefulSet comes from HashiCorp's Helm chart. */
export function isConsulChart({ app, labels }: StatefulSetFacts): boolean {
  return app.kind === 'consul' && labels.chart === 'consul-helm';
}

/** Whether it comes from that chart, without `global.acls.bootstrapToken`. */
export function lacksBootstrapToken(set: StatefulSetFacts): boolean {
  return isConsulChart(set) && !set.app.consul?.hasBootstrapToken;
}

/** How to apply the chart again, which also runs its Jobs. Without `--version`, Helm would upgrade Consul. */
function applyChart(set: StatefulSetFacts, flags = ''): string {
  const { tool = 'Helm', name, isInferred } = findSource(set)?.source ?? {};
  if (tool !== 'Helm' && (!isInferred || set.fieldManagers?.argoCd))
    return `have ${
      tool === 'Operator' ? name : tool
    } apply the same chart version again, with its hooks`;
  const release = (tool === 'Helm' && name) || set.labels.release;
  const command = shellCommand`helm upgrade ${
    release ?? '<release>'
  } hashicorp/consul -n ${set.namespace}`;
  return `run \`${command} --version <installed version> --reuse-values${flags}\``;
}

/**
 * How to make an empty cluster accept a token, for any Consul app. It replaces
 * the servers, so show it only while they have a leader or are all empty.
 */
export function bootstrapTokenStep(set: StatefulSetFacts): string {
  const effect =
    'This replaces the servers; see dist-packages/docs/consul-access.md.';
  if (!isConsulChart(set))
    return `Configure the snapshotToken as acl.tokens.initial_management of the servers. ${effect}`;
  const value = 'global.acls.bootstrapToken';
  if (!lacksBootstrapToken(set))
    return `Check that every server started with the token in the Secret of ${value}, and that a configured snapshotToken is that token; see dist-packages/docs/consul-access.md.`;
  return `Set the chart value ${value}, which must name the Secret of the existing bootstrap token. While the servers have a leader or are all empty, ${applyChart(
    set,
    ` --set ${value}.secretName=<secret>,${value}.secretKey=<key>`,
  )}. ${effect}`;
}

/** Only the chart's Job gives servers their agent tokens, and the chart deletes that Job after each run. */
export function rerunJobStep(set: StatefulSetFacts): string {
  return `Rerun the chart's ACL Job with unchanged values: ${applyChart(set)}.`;
}
