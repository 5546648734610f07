import { writeFile } from 'node:fs/promises';
import {
  Recording,
  SCENARIOS,
} from '../../packages/practice-cluster/src/scenarios';
import { BackendOptions, startBackend } from './backend/startBackend';
import { BACKED_UP } from './backups/backupsRestored';
import { qualifyConsul } from './change/qualifyConsul';
import { createAccounts } from './cluster/accounts';
import { installRules, setRules } from './cluster/admissionRules';
import { readConnection } from './cluster/connection';
import { OpenCluster } from './cluster/openCluster';
import { CREATION_NAMESPACES, creationsOf } from './create/creations';
import { Scaffolder } from './create/Scaffolder';
import { Options } from './options';
import { PlannedStage } from './plan/PlannedStage';
import { planStages } from './plan/planStages';
import { stories } from './plan/storyStages';
import { playStages } from './plan/playStages';
import { rulesEnforced } from './policies/rulesEnforced';
import { KUBELET_RESTARTED, LONG_GRACE } from './repair/outlivedPod';
import { REFUSED } from './repair/quorumRepairRefused';
import { rebuildSettings } from './repair/rebuildCases';
import { IN_BROWSER } from './repair/repairedInBrowser';
import { REPAIRED } from './repair/repairedApps';
import { RETURNING } from './repair/serverCameBack';
import { Report } from './Report';
import { namespaceOf, Run } from './Run';
import { compareAllWithPractice } from './scenarios/compareAllWithPractice';
import { keepRecordings } from './scenarios/keepRecordings';
import { planScenarios } from './scenarios/planScenarios';
import { eventually } from './settle';
import { applyApp, rolledOut } from './stages/applyApps';
import { FORBIDDEN } from './stages/forbiddenKinds';
import { foreignConsul } from './stages/foreignManifests';
import { READ_ONLY_APPS } from './stages/readOnly';
import { readConsulVersion } from './truth/consulVersion';

/**
 * One of each kind: recovers automatically, requires action, loses everything,
 * and never recovers.
 */
const SMOKE_SCENARIOS = ['one-lost', 'two-lost', 'all-lost', 'crash-loop'];

/**
 * Runs everything on an open cluster. The names of the objects it creates start
 * with `prefix`.
 */
export async function testCluster(
  report: Report,
  cluster: OpenCluster,
  settings: Options & { checkout: string; prefix: string },
  signal: AbortSignal,
): Promise<void> {
  const { checkout, prefix } = settings;
  const { kubectl } = cluster;
  const recordings: Recording[] = [];
  const stages = chooseStages(settings, recordings);
  const connection = await readConnection(kubectl);
  report.say('service accounts with the roles of docs/rbac');
  const accounts = await createAccounts(
    kubectl,
    checkout,
    prefix,
    FORBIDDEN,
    settings.repairRole,
  );
  await installRules(kubectl, prefix);
  await report.check('the admission rules are enforced', () =>
    rulesEnforced(kubectl, `${prefix}-accounts`),
  );
  const apps = [...new Set(stages.flatMap(stage => stage.apps))];
  const isReadOnly = stages.some(({ name }) => name === 'read-only');
  for (const app of apps) {
    signal.throwIfAborted();
    const namespace = `${prefix}-${app.namespace}`;
    await applyApp(kubectl, namespace, app);
    await accounts.allowProbing(namespace);
    await accounts.allowRepairing(namespace);
    if (isReadOnly && READ_ONLY_APPS.includes(app)) {
      await accounts.allowNarrowProbing(namespace);
    }
  }
  const namespaces = Object.values(CREATION_NAMESPACES).map(
    each => `${prefix}-${each}`,
  );
  for (const namespace of namespaces) {
    signal.throwIfAborted();
    await kubectl.run(['create', 'namespace', namespace]);
    await accounts.allowProbing(namespace);
  }
  const created = `${prefix}-${CREATION_NAMESPACES.apply}`;
  // The course preset has no probe.
  await setRules(kubectl, created, { probes: 'off' });
  await accounts.allowCreating(created);
  await accounts.allowConnecting(created);
  await accounts.allowNarrowProbing(created);
  report.say('the backend');
  const creations = creationsOf(prefix);
  const backedUp = [
    `${prefix}-${BACKED_UP.namespace}`,
    creations.backedUp.ref.namespace,
  ];
  const rebuilt = rebuildSettings(prefix);
  const start = async (options: BackendOptions = {}) => {
    signal.throwIfAborted();
    return startBackend(checkout, {
      connection,
      accounts,
      creations,
      namespaces,
      backedUp,
      repaired: [
        ...backedUp,
        ...rebuilt.repaired,
        created,
        ...[
          ...apps,
          REPAIRED,
          REFUSED,
          RETURNING,
          IN_BROWSER,
          LONG_GRACE,
          KUBELET_RESTARTED,
        ].map(app => `${prefix}-${app.namespace}`),
      ],
      guarded: [
        creations.smoke.consulSecured.ref,
        creations.full.consulCourseSecured.ref,
        foreignConsul(prefix),
      ],
      restored: [creations.backedUp.ref, ...rebuilt.guarded],
      ...options,
    });
  };
  const isUnused = stages.every(stage => stage.hasOwnBackend);
  const backend = await start({ isUnused });
  const run: Run = {
    ...cluster,
    report,
    api: backend.api,
    scaffolder: new Scaffolder(backend.api.baseUrl),
    creations,
    apiServer: new URL(connection.url),
    backendPid: backend.pid,
    backendLog: backend.logFile,
    startBackend: start,
    access: backend.access,
    checkout,
    prefix,
    allowProbing: accounts.allowProbing,
    allowNarrowProbing: accounts.allowNarrowProbing,
    forbidNarrowProbing: accounts.forbidNarrowProbing,
    endProbeToken: accounts.endBoundProbe,
    renewProbeToken: () =>
      writeFile(backend.probeTokenFile, accounts.narrowProbe),
    allowConnecting: accounts.allowConnecting,
    allowRepairing: accounts.allowRepairing,
    allowCreating: accounts.allowCreating,
    allowBackingUp: accounts.allowBackingUp,
    backupStore: backend.backupStore,
  };
  try {
    for (const app of apps) {
      report.say(`waiting for ${app.title}`);
      await rolledOut(kubectl, namespaceOf(run, app), app);
      if (app.kind !== 'consul') continue;
      // A pod without a readiness probe is ready before its server answers.
      await eventually(60_000, () =>
        readConsulVersion(run, namespaceOf(run, app), `${app.statefulSet}-0`),
      );
    }
    await playStages(run, stages, signal);
  } finally {
    if (settings.record) {
      const versions = report.consulVersions;
      const file = await keepRecordings(checkout, recordings, versions);
      report.say(`recordings written: ${file}`);
    }
    await backend.stop();
  }
  await compareAllWithPractice(report, recordings, signal);
}

function chooseStages(
  { extent, scenarios, stages, consulImage }: Options,
  recordings: Recording[],
): PlannedStage[] {
  if (consulImage)
    return [stories('consul-image', run => qualifyConsul(run, consulImage))];
  const names =
    extent === 'full' ? SCENARIOS.map(({ name }) => name) : SMOKE_SCENARIOS;
  const all = planStages(extent, planScenarios(names, recordings), stages);
  const unknown = stages?.find(name => all.every(stage => stage.name !== name));
  if (unknown !== undefined) {
    const known = new Set(all.map(({ name }) => name));
    throw new Error(
      `There is no stage "${unknown}"; there are ${[...known].join(', ')}.`,
    );
  }
  if (!stages && !scenarios) return all;
  const named = stages?.includes('scenarios')
    ? scenarios?.filter(it => !names.includes(it))
    : scenarios;
  return [
    ...all.filter(({ name }) => stages?.includes(name)),
    ...planScenarios(named ?? [], recordings),
  ];
}
