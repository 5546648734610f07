import admission from './admission.md';
import backupRestore from './backup-restore.md';
import concepts from './concepts.md';
import consulAccess from './consul-access.md';
import databases from './databases.md';
import failureModes from './failure-modes.md';
import helmGitops from './helm-gitops.md';
import memberHealth from './member-health.md';
import nodeUpgrade from './node-upgrade.md';
import openACopy from './open-a-copy.md';
import operations from './operations.md';
import { PageName } from './pageNames';
import permissions from './permissions.md';
import protection from './protection.md';
import rbac from './rbac.md';
import plans from './reference/plans.md';
import recommendations from './reference/recommendations.md';
import repair from './repair.md';
import restoreByHand from './restore-by-hand.md';
import restoreElsewhere from './restore-elsewhere.md';
import restoreTests from './restore-tests.md';
import restoreVolume from './restore-volume.md';
import rotate from './rotate.md';
import showYourApp from './show-your-app.md';
import snapshots from './snapshots.md';
import support from './support.md';
import troubleshooting from './troubleshooting.md';
import velero from './velero.md';
import volumes from './volumes.md';
import withoutSnapshots from './without-snapshots.md';

/**
 * The pages that ship with the plugin, as URLs of static assets. The files are
 * symlinks into `docs/`. Shipping them needs no TechDocs and no internet access,
 * and the text matches the installed version.
 */
export const PAGES: Record<PageName, string> = {
  admission,
  'backup-restore': backupRestore,
  concepts,
  'consul-access': consulAccess,
  databases,
  'failure-modes': failureModes,
  'helm-gitops': helmGitops,
  'member-health': memberHealth,
  'node-upgrade': nodeUpgrade,
  'open-a-copy': openACopy,
  operations,
  permissions,
  protection,
  rbac,
  'reference/plans': plans,
  'reference/recommendations': recommendations,
  repair,
  'restore-by-hand': restoreByHand,
  'restore-elsewhere': restoreElsewhere,
  'restore-tests': restoreTests,
  'restore-volume': restoreVolume,
  rotate,
  'show-your-app': showYourApp,
  snapshots,
  support,
  troubleshooting,
  velero,
  volumes,
  'without-snapshots': withoutSnapshots,
};
