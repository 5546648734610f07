import { MissingOwners } from '../common';
import { SetupFacts } from './facts';
import { Finding, listSome } from './findings';

const MAX_LISTED = 50;

type AffectedApp = MissingOwners & { app: string };

/** Lists the apps without an owner, and the owners that reach no user. */
export function assessOwners({
  unowned = [],
  missingOwners = [],
}: Pick<SetupFacts, 'unowned' | 'missingOwners'>): Finding {
  if (unowned === 'unknown' || missingOwners === 'unknown') {
    const known = assessOwners({
      unowned: unowned === 'unknown' ? [] : unowned,
      missingOwners: missingOwners === 'unknown' ? [] : missingOwners,
    });
    if (known.status === 'warning')
      return {
        ...known,
        message: `${known.message} The catalog did not respond, so more apps may be affected.`,
      };
    return {
      status: 'not-tested',
      message: 'The catalog did not respond, so the owners are unknown.',
      fix: 'Check that the catalog responds, and run the check again.',
    };
  }
  const messages: string[] = [];
  const fixes: string[] = [];
  if (missingOwners.length > 0) {
    const [lacking, empty] = [false, true].map(areEmpty =>
      listOwners(missingOwners, areEmpty),
    );
    if (lacking) messages.push(`The catalog lacks these owners: ${lacking}.`);
    if (empty)
      messages.push(`These owners have no members in the catalog: ${empty}.`);
    messages.push(...describeAlerts(missingOwners));
    fixes.push(
      'Replace each of these owners in the setting that names it, or add that owner and its members to the catalog.',
    );
  }
  if (unowned.length > 0) {
    const apps = unowned.map(({ app, why }) => (why ? `${app} (${why})` : app));
    messages.push(
      `These apps have no owner, so at most administrators get their alerts, and only the serious ones: ${list(apps)}.`,
    );
    fixes.push(
      'For apps without an owner, map their namespaces to groups in statefulApps.ownership.namespaces (connect has --namespace-owners), or enable statefulApps.ownership.fromKubernetesId for labelled StatefulSets.',
    );
  }
  if (messages.length === 0)
    return { status: 'passed', message: 'No watched app lacks an owner.' };
  return {
    status: 'warning',
    message: messages.join(' '),
    fix: `${fixes.join(' ')} This command sets the owner of one app, and overrides all other settings.`,
    commands: [
      'kubectl -n <namespace> annotate statefulset <name> --overwrite stateful-apps.io/expected-owner=<group>',
    ],
  };
}

/** Groups by owner and setting, so that many apps with one cause do not hide another. */
function listOwners(apps: AffectedApp[], areEmpty: boolean): string {
  const places = new Map<string, Map<string, string[]>>();
  for (const { app, owners } of apps) {
    for (const { owner, namedIn, hasNoMembers = false } of owners) {
      if (hasNoMembers !== areEmpty) continue;
      if (!places.has(owner)) places.set(owner, new Map());
      const settings = places.get(owner)!;
      if (!settings.has(namedIn)) settings.set(namedIn, []);
      settings.get(namedIn)!.push(app);
    }
  }
  const owners = [...places].map(([owner, settings]) => {
    const all = [...settings].map(
      ([namedIn, names]) => `${listSome(names.sort())}: ${namedIn}`,
    );
    return `${owner} (${list(all)})`;
  });
  return list(owners);
}

function describeAlerts(apps: AffectedApp[]): string[] {
  const [redirected, lost] = (['administrators', 'nobody'] as const).map(to =>
    list(apps.filter(it => it.alertsGoTo === to).map(it => it.app)),
  );
  return [
    redirected &&
      `The alerts of ${redirected} go to statefulApps.access.adminGroups.`,
    lost &&
      `statefulApps.access.adminGroups names no group with members in the catalog, so nobody gets the alerts of ${lost}.`,
  ].filter(Boolean);
}

function list(items: string[]): string {
  return listSome(items.sort(), MAX_LISTED);
}
