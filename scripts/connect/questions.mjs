import { ask, InstallError, isYes } from '../install/system.mjs';
import {
  COPY_BACKUPS,
  lacksLocation,
  lacksStore,
  LOCATION_QUESTION,
  parseLocation,
  parseStore,
  STORE_QUESTION,
} from './backupStore.mjs';
import { findSaved } from './choices.mjs';
import { CONFIG_FILE } from './configFiles.mjs';
import { isSameServer } from './listedClusters.mjs';
import { isPattern } from './namespaces.mjs';
import { parseCreators, parseGroups, parseName } from './options.mjs';
import { writesCreateRules } from './teams.mjs';
import { hasWrites } from './velero.mjs';

/**
 * The function that asks a question, or `undefined` if the run is unattended.
 * Only `--apply` asks: scripts run `--write` without `--yes`, also in a terminal.
 */
export function promptFor({ apply, yes }, { stdin, stdout } = process) {
  if (!apply || yes || !stdin.isTTY || !stdout.isTTY) return undefined;
  return async question => {
    const answer = await ask(question);
    if (answer !== undefined) return answer;
    throw new InstallError('Cancelled. Nothing was changed.');
  };
}

/** The cluster's options, with the answers to what they leave open for a new cluster. */
export async function askAboutCluster(
  { saved, options, connection, backstage },
  prompt,
) {
  const choices = { ...options.choices };
  if (!prompt || findSaved(saved.clusters, connection, choices.name))
    return choices;
  const { listed, lists } = backstage;
  const isRecognized = listed.some(({ url }) =>
    isSameServer(url, connection.url),
  );
  if (
    lists.kubernetes.length > 0 &&
    !isRecognized &&
    !choices.name &&
    choices.listed === undefined
  ) {
    const names = [...new Set(listed.map(({ name }) => name))].join(', ');
    const answer = await prompt(
      `Your config files have no cluster at ${connection.url}.${names && ` They list: ${names}.`}\nIf Backstage already has this cluster, enter its name there. Otherwise press Enter (--name):`,
    );
    if (answer) {
      choices.name =
        listed.find(it => it.name.toLowerCase() === answer.toLowerCase())
          ?.name ?? parseName(answer);
    } else if (listed.some(({ name }) => name === connection.context)) {
      throw new InstallError(
        `Backstage has another cluster named "${connection.context}". Choose a --name.`,
      );
    }
  }
  if (
    ![choices.namespaces, choices.healthNamespaces].some(it =>
      it?.some(isPattern),
    )
  ) {
    choices.readAll ??= isYes(
      await prompt(
        'Show the apps of all namespaces, including future ones? This grants reading cluster-wide (--read-all). [y/N]',
      ),
    );
  }
  return choices;
}

/** The choices for all clusters. Only a new installation gets new defaults. */
export async function askAboutBackstage(
  { saved, all, cluster, options, backstage, dockerfiles },
  prompt,
) {
  const isNew =
    saved.clusters.length === 0 && backstage.lists.statefulApps.length === 0;
  const chosen = {
    ...all,
    ...options.shared,
  };
  // The exported policy has administrators, whom rules without them would lock out.
  if (backstage.policy === 'exported') chosen.accessRules ||= undefined;
  else if (isNew && !backstage.leavesAllToPolicy) chosen.accessRules ??= true;
  if (!prompt) return chosen;
  if (lacksStore(chosen, backstage)) {
    const copy = saved.keys?.backups ? `${COPY_BACKUPS}\n` : '';
    chosen.backupStore = parseStore(await prompt(copy + STORE_QUESTION));
  }
  if (lacksLocation(chosen, backstage) && chosen.backupLocation !== null) {
    const answer = await prompt(LOCATION_QUESTION);
    if (answer) chosen.backupLocation = parseLocation(answer);
  }
  if (isNew && chosen.accessRules && !backstage.hasAdmins) {
    chosen.adminGroups ??= parseGroups([
      await prompt(
        'Owners can operate their own apps. Which group administers all apps, and may download backups (--admin-groups)?',
      ),
    ]);
  }
  if (
    cluster?.features.includes('create') &&
    !cluster.creators &&
    writesCreateRules(chosen, backstage)
  ) {
    const answer = await prompt(
      `Who may create apps in ${cluster.namespaces.join(', ')}? Enter groups, each as <group> or <group>=<namespace>, or press Enter for administrators only (--creators):`,
    );
    cluster.creators = parseCreators([answer || 'none']);
  }
  const writes = ({ clusters }) => clusters.some(hasWrites);
  const wasSet = writes(saved) && backstage.policy !== 'allow-all';
  const isUsable =
    backstage.policy !== 'allow-all' ||
    chosen.adminGroups?.length > 0 ||
    backstage.hasAdmins;
  if (writes(all) && isUsable && !wasSet && !backstage.hasPermissions) {
    chosen.enablePermissions ??= isYes(
      await prompt(
        'Logs, creation, repairs and backups require permission.enabled. It makes every plugin enforce your permission policy.\nSet it (--enable-permissions)? [y/N]',
      ),
    );
  }
  const paths = dockerfiles.filter(it => it.text).map(it => it.path);
  if (isNew && paths.length > 0) {
    chosen.dockerfile ??= isYes(
      await prompt(
        `Add ${CONFIG_FILE} to the start command in ${paths.join(' and ')} (--dockerfile)? [y/N]`,
      ),
    );
  }
  return chosen;
}
