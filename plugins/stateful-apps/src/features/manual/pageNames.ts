/**
 * The pages that ship with the plugin, by their paths in `docs/` without `.md`.
 * Each has a symlink at that path in this folder. Only the drawer loads the files.
 */
export const PAGE_NAMES = [
  'admission',
  'backup-restore',
  'concepts',
  'consul-access',
  'databases',
  'failure-modes',
  'helm-gitops',
  'member-health',
  'node-upgrade',
  'open-a-copy',
  'operations',
  'permissions',
  'protection',
  'rbac',
  'reference/plans',
  'reference/recommendations',
  'repair',
  'restore-by-hand',
  'restore-elsewhere',
  'restore-tests',
  'restore-volume',
  'rotate',
  'show-your-app',
  'snapshots',
  'support',
  'troubleshooting',
  'velero',
  'volumes',
  'without-snapshots',
] as const;

export type PageName = (typeof PAGE_NAMES)[number];

/** A page, or one section of it. */
export interface ManualPlace {
  page: PageName;
  anchor?: string;
}

/**
 * Where the content of each moved or merged page is now, by its old name.
 * Bookmarks and stored messages keep the old names.
 */
const MOVED_PAGES: Record<string, ManualPlace> = {
  advice: { page: 'reference/recommendations' },
  change: { page: 'operations', anchor: 'change-or-delete-an-app' },
  charts: {
    page: 'show-your-app',
    anchor: 'describe-your-apps-data-and-replicas',
  },
  forecast: {
    page: 'node-upgrade',
    anchor: 'forecasts-drains-rollouts-and-failures',
  },
  'operations-reference': { page: 'reference/plans' },
  'repair-reference': { page: 'reference/plans', anchor: 'repair-reference' },
};

/** The shipped page with this name, or with the content of the page that had it. */
export function findPage(
  name: string,
  moved = MOVED_PAGES,
): ManualPlace | undefined {
  const page = PAGE_NAMES.find(it => it === name);
  return page ? { page } : new Map(Object.entries(moved)).get(name);
}
