import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  addToBackend,
  addToDockerfile,
  mentions,
  setEntries,
  withoutComments,
} from './edits.mjs';
import { reuseLockedVersions } from './lockfile.mjs';
import {
  LAYOUT,
  MODULE_OFFERS,
  NEW_FRONTEND,
  NOTIFICATIONS_OFFER,
  NOTIFICATIONS_PAGE,
  OLD_FRONTEND,
} from './nextSteps.mjs';
import { Plan } from './Plan.mjs';
import { readAppConfig, readSources } from './repository.mjs';
import { InstallError, readJson } from './system.mjs';
import { planTemplates } from './templates.mjs';

const FRONTEND = '@stateful-apps/backstage-plugin';
const GATEWAY = `${FRONTEND}-kubernetes-backend-module`;
const BACKEND = [
  GATEWAY,
  `${FRONTEND}-backend`,
  `${FRONTEND}-catalog-backend-module`,
  `${FRONTEND}-scaffolder-backend-module`,
];
/** Exports the optional permission policy, and the rules for a company's own. */
const NODE_LIBRARY = `${FRONTEND}-node`;
const KUBERNETES = '@backstage/plugin-kubernetes-backend';
const NOTIFICATIONS = '@backstage/plugin-notifications';
const NOTIFICATIONS_BACKEND = `${NOTIFICATIONS}-backend`;

/** `dependencies` entries. `resolutions` maps each to its tarball. */
function versionsOf(release, names) {
  return Object.fromEntries(
    release.packages
      .filter(({ name }) => names.includes(name))
      .map(({ name, version }) => [name, version]),
  );
}

function planPackages(plan, source, release) {
  for (const file of release.files) {
    if (!existsSync(join(source, file))) {
      throw new InstallError(
        `${file} is missing from ${source}. Copy the whole output of "npm run pack", and run the command again.`,
      );
    }
    plan.write(`dist-packages/${file}`, readFileSync(join(source, file)));
  }
  const resolutions = Object.fromEntries(
    release.packages.map(({ name, file }) => [
      name,
      `file:./dist-packages/${file}`,
    ]),
  );
  plan.edit('package.json', text =>
    setEntries(text, 'resolutions', resolutions),
  );
  const needed = release.packages.flatMap(it =>
    Object.entries(it.dependencies),
  );
  plan.edit('yarn.lock', text => reuseLockedVersions(text, needed), {
    showsLines: false,
  });
}

/** The packages that the backend does not load yet and can load safely. */
function findUnloaded(plan, { root, backend, workspaces }, packages) {
  const source = readSources(root, [backend]);
  const code = withoutComments(source);
  const modules = workspaces.filter(({ role }) => role.startsWith('backend'));
  const moduleCode = withoutComments(readSources(root, modules));
  // A plugin that is both discovered and added stops the backend from starting.
  if (/\bdiscoveryFeatureLoader\b/.test(code)) {
    plan.manualSteps.push(
      `Your backend uses feature discovery, so no backend.add lines were added. Unless backend.packages is "all", include these packages there: ${[KUBERNETES, ...packages].join(', ')}.`,
    );
    return [];
  }
  return [KUBERNETES, ...packages].filter(name => {
    if (mentions(code, name)) return false;
    if (name === GATEWAY && /kubernetesRouterExtensionPoint/.test(moduleCode)) {
      if (!/createGatewayRouter/.test(moduleCode)) {
        plan.manualSteps.push(
          'One of your modules sets the router of the Kubernetes plugin, which accepts only one. Mount the gateway in that router: see docs/install.md#router-conflict.',
        );
      }
      return false;
    }
    if (name.startsWith(FRONTEND) && mentions(source, name)) {
      plan.manualSteps.push(
        `${name} is commented out in ${backend.folder}/src. Uncomment it to enable it.`,
      );
      return false;
    }
    return true;
  });
}

const addLines = names =>
  names.map(name => `  backend.add(import('${name}'));`).join('\n');

const addCommand = versions =>
  `  yarn --cwd <package folder> add ${Object.entries(versions)
    .map(entry => entry.join('@'))
    .join(' ')}`;

/** The `dependencies` entry of one of Backstage's packages. A workspace keeps the range that it has. */
function entryOf({ manifest }, name, range) {
  const ranges = manifest.dependencies ?? {};
  const usesYarnPlugin = Object.values(ranges).includes('backstage:^');
  return { [name]: ranges[name] ?? (usesYarnPlugin ? 'backstage:^' : range) };
}

/** Whether any backend loads the notifications plugin. It need not be the one that gets ours. */
function hasNotifications({ root, workspaces }) {
  return workspaces
    .filter(({ role }) => role === 'backend')
    .some(backend => {
      const code = withoutComments(readSources(root, [backend]));
      return /\bdiscoveryFeatureLoader\b/.test(code)
        ? backend.manifest.dependencies?.[NOTIFICATIONS_BACKEND]
        : mentions(code, NOTIFICATIONS_BACKEND);
    });
}

function planBackend(plan, repository, release, options) {
  const packages = [...BACKEND];
  // Member health makes prechecks stricter, so it is opt-in. An upgrade keeps it.
  for (const [flag, offer] of Object.entries(MODULE_OFFERS)) {
    const name = `${FRONTEND}-backend-module-${flag}`;
    if (options[flag] || repository.backend?.manifest.dependencies?.[name])
      packages.push(name);
    else plan.offers.push(offer);
  }
  const versions = versionsOf(release, [...packages, NODE_LIBRARY]);
  const isAlerting = hasNotifications(repository);
  const addsNotifications = options.notifications && !isAlerting;
  if (addsNotifications) packages.push(NOTIFICATIONS_BACKEND);
  else if (!isAlerting) plan.manualSteps.push(NOTIFICATIONS_OFFER);
  if (!repository.backend) {
    if (addsNotifications)
      versions[NOTIFICATIONS_BACKEND] = release.notifications.backend;
    plan.manualSteps.push(
      `No single backend package was found. In the one that runs the Kubernetes plugin, add the packages and load them:\n\n${addCommand(versions)}\n\n${addLines(packages)}`,
    );
    return;
  }
  const { backend } = repository;
  const { folder } = backend;
  plan.edit(`${folder}/package.json`, text =>
    setEntries(text, 'dependencies', {
      ...entryOf(backend, KUBERNETES, release.kubernetesBackend),
      ...(addsNotifications &&
        entryOf(backend, NOTIFICATIONS_BACKEND, release.notifications.backend)),
      ...versions,
    }),
  );
  const unloaded = findUnloaded(plan, repository, packages);
  const isLoaded =
    unloaded.length === 0 ||
    plan.edit(`${folder}/src/index.ts`, text => addToBackend(text, unloaded));
  if (!isLoaded) {
    plan.manualSteps.push(
      `Add these lines where ${folder} creates its backend, before backend.start():\n\n${addLines(unloaded)}`,
    );
  }
}

function planDockerfiles(plan, { root, backend }) {
  const paths = ['Dockerfile', `${backend?.folder ?? 'packages'}/Dockerfile`];
  for (const path of paths.filter(each => existsSync(join(root, each)))) {
    if (plan.edit(path, addToDockerfile)) continue;
    plan.manualSteps.push(
      `If ${path} installs the dependencies, add "COPY dist-packages ./dist-packages" before that step, and "COPY templates ./templates".`,
    );
  }
}

function planFrontend(plan, { root, app }, release, options) {
  const versions = versionsOf(release, [FRONTEND]);
  if (options.notifications && !app?.manifest.dependencies?.[NOTIFICATIONS]) {
    Object.assign(
      versions,
      entryOf(
        app ?? { manifest: {} },
        NOTIFICATIONS,
        release.notifications.app,
      ),
    );
    plan.manualSteps.push(NOTIFICATIONS_PAGE);
  }
  if (!app) {
    plan.manualSteps.push(
      `No single frontend package was found. Add the plugin to your app, then see docs/install.md#frontend:\n\n${addCommand(versions)}`,
    );
    return;
  }
  plan.edit(`${app.folder}/package.json`, text =>
    setEntries(text, 'dependencies', versions),
  );
  const code = withoutComments(readSources(root, [app]));
  if (mentions(code, FRONTEND) || mentions(code, `${FRONTEND}/legacy`)) return;
  if (!/@backstage\/frontend-(defaults|app-api)['"]/.test(code)) {
    plan.manualSteps.push(OLD_FRONTEND);
    return;
  }
  const config = readAppConfig(root);
  if (!DISCOVERS_ALL.test(config)) plan.manualSteps.push(NEW_FRONTEND);
  if (!config.includes('entity-content:stateful-apps'))
    plan.offers.push(LAYOUT);
}

/** `app.packages: all` in an app-config file. */
const DISCOVERS_ALL =
  /^app:.*\r?\n(?:(?:[ #].*)?\r?\n)*? +packages: +['"]?all\b/m;

/** Plans to install the output of `npm run pack`, which is in `source`. */
export function planInstall(repository, source, options = {}) {
  const release = readJson(join(source, 'release.json'));
  const plan = new Plan(repository.root);
  planPackages(plan, source, release);
  planBackend(plan, repository, release, options);
  planFrontend(plan, repository, release, options);
  planDockerfiles(plan, repository);
  planTemplates(plan, source);
  return plan;
}
