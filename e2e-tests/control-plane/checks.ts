import { AppRef, SetupView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { Kubectl } from '../real-cluster/cluster/Kubectl';
import { manifest } from '../real-cluster/cluster/manifest';
import { completed } from '../real-cluster/create/created';
import { Creation } from '../real-cluster/create/creations';
import { post, untilHealthy } from '../real-cluster/create/directCreation';
import { RepairApiDriver } from '../real-cluster/repair/RepairApiDriver';
import { Run } from '../real-cluster/Run';
import { eventually } from '../real-cluster/settle';
import { ControlPlane } from './ControlPlane';

const WAIT_MS = 120_000;

const CREATED_KINDS =
  'statefulsets,controllerrevisions,pods,persistentvolumeclaims,services,serviceaccounts,configmaps,secrets,roles,rolebindings,poddisruptionbudgets';

/** Run it before the first app exists, because no pod can answer here. */
export async function setupPassed(run: Run): Promise<string> {
  const view = await post<SetupView>(run, 'setup/check', {});
  const checks = [view, ...view.clusters].flatMap(it => it.checks);
  const withStatus = (status: string) =>
    checks.filter(it => it.status === status);
  assert.deepEqual(withStatus('failed'), []);
  assert.deepEqual(
    withStatus('not-tested').map(it => it.id),
    ['probe-rbac', 'path'],
  );
  return withStatus('passed')
    .map(it => it.id)
    .join(', ');
}

/** Runs a create action twice. The second run must write no object. */
export async function createdOnce(run: Run, app: Creation): Promise<string> {
  const { namespace, name } = app.ref;
  const versions = async () => {
    const objects = await run.kubectl.get([
      ...[CREATED_KINDS, '--namespace', namespace],
      `--selector=app.kubernetes.io/instance=${name}`,
    ]);
    // The controllers write statuses meanwhile, which keeps the generation.
    return objects.map(
      ({ kind, metadata: it }) =>
        `${kind} ${it.name} ${it.uid} ${it.generation ?? it.resourceVersion}`,
    );
  };
  await completed(run, app);
  await rolledOut(run.kubectl, app.ref);
  const before = await versions();
  assert.ok(before.some(it => it.startsWith('StatefulSet')));
  await completed(run, app);
  assert.deepEqual(await versions(), before);
  return `${before.length} objects`;
}

/** An app that the plugins do not query, because no member runs here. */
export async function applyPlainApp(run: Run, ref: AppRef): Promise<void> {
  const labels = { app: ref.name };
  const container = {
    name: 'main',
    image: 'busybox',
    readinessProbe: { exec: { command: ['true'] } },
  };
  const set = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: ref.name },
    spec: {
      replicas: 3,
      selector: { matchLabels: labels },
      serviceName: ref.name,
      template: { metadata: { labels }, spec: { containers: [container] } },
    },
  };
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: ref.name },
    spec: { clusterIP: 'None', selector: labels },
  };
  await run.kubectl.apply(manifest([set, service]), ref.namespace);
  await rolledOut(run.kubectl, ref);
  await untilHealthy(run, ref);
}

export async function restarted(run: Run, ref: AppRef): Promise<string> {
  const before = await podsOf(run.kubectl, ref);
  const repairs = new RepairApiDriver(run, ref);
  const steps = await repairs.done(await repairs.begin({ repair: 'restart' }));
  const after = await podsOf(run.kubectl, ref);
  assert.equal(after.filter(it => !before.includes(it)).length, 3);
  return steps;
}

export async function scaledDown(run: Run, ref: AppRef): Promise<string> {
  const before = await podsOf(run.kubectl, ref);
  const repairs = new RepairApiDriver(run, ref);
  const steps = await repairs.done(
    await repairs.begin({ repair: 'scale', replicas: 2 }),
  );
  assert.deepEqual(await podsOf(run.kubectl, ref), before.slice(0, 2));
  return steps;
}

/** Asks the API server for all that each reading ServiceAccount may do. */
export async function onlyReads(
  kubectl: Kubectl,
  namespaces: string[],
): Promise<string> {
  const accounts = (await kubectl.get(['serviceaccounts', '--all-namespaces']))
    .map(({ metadata }) => `${metadata.namespace}:${metadata.name}`)
    .filter(it => /-read(-all)?$/.test(it));
  assert.ok(accounts.length >= 2);
  for (const account of accounts) {
    const granted = new Set<string>();
    for (const namespace of namespaces) {
      const review = {
        apiVersion: 'authorization.k8s.io/v1',
        kind: 'SelfSubjectRulesReview',
        spec: { namespace },
      };
      const path = '/apis/authorization.k8s.io/v1/selfsubjectrulesreviews';
      const answer = await kubectl.run(
        [
          'create',
          `--as=system:serviceaccount:${account}`,
          '--raw',
          path,
          '-f-',
        ],
        { input: JSON.stringify(review) },
      );
      for (const { verbs, resources } of JSON.parse(answer).status
        .resourceRules)
        for (const verb of verbs)
          for (const resource of resources) granted.add(`${verb} ${resource}`);
    }
    assert.ok(granted.has('list pods'), `${account} has no role.`);
    // `get` on a subresource such as pods/exec or nodes/proxy can write too.
    const writes = [...granted].filter(
      it => !/^((get|list|watch) \w+(\/log)?|create selfsubject\w+)$/.test(it),
    );
    assert.deepEqual({ account, writes }, { account, writes: [] });
  }
  return accounts.join(', ');
}

/** The status is unknown without the API server, and shows a later change. */
export async function statusesReturn(
  run: Run,
  plane: ControlPlane,
  ref: AppRef,
): Promise<void> {
  await plane.killApiServer();
  await eventually(WAIT_MS, async () =>
    assert.equal((await run.api.app(ref)).verdict.state, 'unknown'),
  );
  await plane.startApiServer();
  const set = ['--namespace', ref.namespace, `statefulset/${ref.name}`];
  await run.kubectl.run(['scale', ...set, '--replicas=4']);
  await eventually(WAIT_MS, async () => {
    const { verdict, identities } = await run.api.app(ref);
    assert.deepEqual([verdict.state, identities.length], ['healthy', 4]);
  });
}

async function rolledOut(kubectl: Kubectl, { namespace, name }: AppRef) {
  await kubectl.run(
    ['rollout', 'status', '--namespace', namespace, `statefulset/${name}`],
    { timeoutMs: WAIT_MS },
  );
}

async function podsOf(kubectl: Kubectl, { namespace, name }: AppRef) {
  const selector = `--selector=app=${name}`;
  const pods = await kubectl.get(['pods', '--namespace', namespace, selector]);
  return pods.map(it => it.metadata.uid);
}
