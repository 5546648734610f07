import {
  CreateAppRequest,
  parseConsulInput,
  parseNginxInput,
} from '@stateful-apps/backstage-plugin-common';
import { CLUSTER } from '../backend/settings';
import { setRules } from '../cluster/admissionRules';
import { manifest, readRbac } from '../cluster/manifest';
import { requireSitesRepository } from '../cluster/prerequisites';
import { Run } from '../Run';
import { eventually } from '../settle';
import { createApp, expectFinding, untilHealthy } from './directCreation';

/** From the range that OpenShift gives a namespace. */
const ASSIGNED_UID = 1000680000;

const check = 'admission';

/** Turns the namespace `restricted`, and creates both apps in it. */
export async function podSecurity(run: Run, namespace: string): Promise<void> {
  const kubectl = (...args: string[]) =>
    run.kubectl.run(['--namespace', namespace, ...args]);
  const step = (name: string, test: () => Promise<string | void>) =>
    run.report.check(`Pod Security: ${name}`, test);
  const place = { cluster: CLUSTER, namespace };
  const nginx = (name: string, input: object = {}) =>
    parseNginxInput({ ...place, name, replicas: 1, ...input });
  const course = (name: string, input: object = {}) =>
    parseConsulInput({
      ...place,
      name,
      preset: 'course',
      servers: 1,
      ...input,
    });

  /** This cluster assigns no UIDs, so the test sets them as OpenShift would. */
  const assignUid = async (name: string) => {
    const securityContext = { runAsUser: ASSIGNED_UID, fsGroup: ASSIGNED_UID };
    const patch = { spec: { template: { spec: { securityContext } } } };
    await kubectl('patch', 'statefulset', name, '-p', JSON.stringify(patch));
    // A pod that never started is replaced so quickly that kubectl can miss the
    // deletion, and then waits for the replacement to disappear.
    const pod = `pod/${name}-0`;
    await kubectl('delete', pod, '--ignore-not-found', '--wait=false');
    await eventually(60_000, async () => {
      const [{ metadata }] = await run.kubectl.get(['-n', namespace, pod]);
      if (metadata.deletionTimestamp) throw new Error(`${pod} is terminating.`);
    });
  };
  const runsAs = async (request: CreateAppRequest, uid: number) => {
    const { ref, options } = request;
    await createApp(run, request);
    if (uid === ASSIGNED_UID) await assignUid(ref.name);
    const exec = (...command: string[]) =>
      run.kubectl.mustExec(namespace, `${ref.name}-0`, command);
    const hasUid = async () => {
      const actual = await exec('id', '-u');
      if (actual !== String(uid)) throw new Error(`It runs as UID ${actual}.`);
    };
    await eventually(180_000, hasUid, 3_000);
    await kubectl('rollout', 'status', `statefulset/${ref.name}`);
    const status = await untilHealthy(run, ref);
    if (options.kind === 'consul') {
      await exec('consul', 'snapshot', 'save', '/tmp/test.snap');
    } else {
      const service = `services/${ref.name}-client:80`;
      await kubectl(
        'get',
        '--raw',
        `/api/v1/namespaces/${namespace}/${service}/proxy/`,
      );
    }
    await kubectl('delete', 'statefulset', ref.name);
    return status;
  };

  // The course preset has no probe, and the quota must reject a pod without limits.
  await setRules(run.kubectl, namespace, { probes: 'off', limits: 'off' });
  const earlier = nginx('earlier');
  await step('an earlier request changes nothing', async () => {
    await createApp(run, earlier);
    await untilHealthy(run, earlier.ref);
    await kubectl(
      'label',
      'namespace',
      namespace,
      'pod-security.kubernetes.io/enforce=restricted',
    );
    await expectFinding(run, earlier, {
      check,
      level: 'warning',
      text: /rejects/,
    });
    const { changes } = await createApp(run, earlier);
    const changed = changes.filter(({ change }) => change !== 'unchanged');
    if (changed.length > 0) throw new Error(JSON.stringify(changed));
  });
  await step('that app moves to restricted, with its PVC', () =>
    runsAs(nginx('earlier', { podSecurity: 'restricted' }), 101),
  );
  for (const request of [nginx('root'), course('root')]) {
    await step(`${request.options.kind} as root is refused`, () =>
      expectFinding(run, request, {
        check,
        level: 'refusal',
        text: /would violate PodSecurity/,
      }),
    );
  }

  const restricted = { podSecurity: 'restricted' };
  const arbitrary = { podSecurity: 'arbitrary-uid' };
  const secured = { preset: 'recommended', tls: true, acls: true };

  const apps: Array<[CreateAppRequest, number]> = [
    [nginx('web-fixed', restricted), 101],
    [nginx('web-any', arbitrary), ASSIGNED_UID],
    [course('course-fixed', restricted), 100],
    [course('course-any', arbitrary), ASSIGNED_UID],
    [course('secured-any', { ...arbitrary, ...secured }), ASSIGNED_UID],
  ];
  for (const [request, uid] of apps) {
    await step(`${request.ref.name} runs as UID ${uid}`, () =>
      runsAs(request, uid),
    );
  }
  await step(`git-any runs as UID ${ASSIGNED_UID}`, () => {
    const html = { source: 'git', repository: requireSitesRepository() };
    return runsAs(nginx('git-any', { ...arbitrary, html }), ASSIGNED_UID);
  });

  const account = `${run.prefix}-create`;
  const role = await readRbac(run.checkout, 'preflight.yaml', {
    'stateful-apps-create': account,
  });
  await run.kubectl.apply(manifest(role));
  await kubectl(
    ...['create', 'rolebinding', `${account}-preflight`],
    `--clusterrole=${account}-preflight`,
    `--serviceaccount=${run.prefix}-accounts:${account}`,
  );
  const dryRuns = [
    ['admits restricted', course('new', secured), 'pass', /admits/],
    ['refuses root', nginx('new'), 'refusal', /violates PodSecurity/],
    ['refuses a missing UID', nginx('new', arbitrary), 'refusal', /no UID/],
  ] as const;
  for (const [name, request, level, text] of dryRuns) {
    await step(`the pod dry run ${name}`, () =>
      expectFinding(run, request, { check, level, text }),
    );
  }
  await step('the pod dry run refuses what a quota rejects', async () => {
    await kubectl('create', 'quota', 'compute', '--hard=limits.memory=1Gi');
    return expectFinding(run, nginx('new', restricted), {
      check,
      level: 'refusal',
      text: /must specify limits.memory/,
    }).finally(() => kubectl('delete', 'quota', 'compute'));
  });
  await setRules(run.kubectl, namespace, { probes: 'on', limits: 'on' });
}
