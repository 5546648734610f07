import {
  AuthService,
  LoggerService,
  RootConfigService,
} from '@backstage/backend-plugin-api';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { MissingOwners } from '@stateful-apps/backstage-plugin-common';
import { parseAccessRules } from '@stateful-apps/backstage-plugin-common/internal';
import { withDeadline } from '../lib/async';
import { chunk } from '../lib/chunk';
import { Clock } from '../lib/clock';

const BATCH = 500;
/** A hanging catalog must not hold up an alert or a page. */
const CATALOG_MS = 5_000;

/** An app's owners, each with the setting that names it. */
export type NamedOwners = MissingOwners['owners'];

/**
 * Finds owners that the catalog lacks. Backstage accepts a notification for such
 * a group, and delivers it to nobody. An alert is sent once, so each one asks again.
 */
export class OwnerCheck {
  readonly #admins: string[];
  /** The owners that the catalog lacked when it last responded. */
  readonly #lacking = new Set<string>();

  constructor(
    private readonly options: {
      config: RootConfigService;
      catalog: CatalogService;
      auth: AuthService;
      clock: Clock;
      logger: LoggerService;
    },
  ) {
    const access = options.config.getOptional('statefulApps.access');
    this.#admins = parseAccessRules(access)?.adminGroups ?? [];
  }

  /** One result per app. Rejects if the catalog does not respond. */
  async ofAll(apps: NamedOwners[]): Promise<Array<MissingOwners | undefined>> {
    const refs = apps.flat().map(it => it.owner);
    if (refs.length === 0) return apps.map(() => undefined);
    const found = await withDeadline(
      this.options.clock,
      CATALOG_MS,
      this.#find([...new Set([...refs, ...this.#admins])]),
    );
    for (const ref of refs) {
      if (found.has(ref)) this.#lacking.delete(ref);
      else this.#lacking.add(ref);
    }
    const fallback = this.#admins.some(it => found.has(it))
      ? 'administrators'
      : 'nobody';
    return apps.map(all => {
      const owners = all.filter(it => !found.has(it.owner));
      if (owners.length === 0) return undefined;
      return {
        owners,
        alertsGoTo: owners.length < all.length ? 'owners' : fallback,
      };
    });
  }

  /** A catalog error is no missing owner. */
  async of(owners: NamedOwners): Promise<MissingOwners | undefined> {
    const [missing] = await this.ofAll([owners]).catch(() => []);
    return missing;
  }

  /** Who gets an alert besides the app's owners. */
  async standIns(app: string, owners: NamedOwners): Promise<string[]> {
    let missing: MissingOwners | undefined;
    try {
      [missing] = await this.ofAll([owners]);
    } catch (error) {
      this.options.logger.info(
        `Cannot check that the catalog has the owners of ${app}, so its notification uses the last known result.`,
        { error: String(error) },
      );
      return owners.every(it => this.#lacking.has(it.owner))
        ? this.#admins
        : [];
    }
    if (!missing || missing.alertsGoTo === 'owners') return [];
    const places = owners.map(it => `${it.owner} in ${it.namedIn}`).join(', ');
    this.options.logger.warn(
      `The catalog has no owner of ${app}, so its notification goes to ${missing.alertsGoTo}. Correct ${places}.`,
    );
    return this.#admins;
  }

  async #find(refs: string[]): Promise<Set<string>> {
    const { auth, catalog } = this.options;
    const credentials = await auth.getOwnServiceCredentials();
    const found: string[] = [];
    for (const entityRefs of chunk(refs, BATCH)) {
      const { items } = await catalog.getEntitiesByRefs(
        { entityRefs, fields: ['kind'] },
        { credentials },
      );
      found.push(...entityRefs.filter((_, index) => items[index]));
    }
    return new Set(found);
  }
}
