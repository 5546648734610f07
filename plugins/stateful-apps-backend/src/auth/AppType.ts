import { PermissionsRegistryService } from '@backstage/backend-plugin-api';
import { ServiceUnavailableError } from '@backstage/errors';
import { PolicyDecision } from '@backstage/plugin-permission-common';
import { createConditionAuthorizer } from '@backstage/plugin-permission-node';
import {
  statefulAppsPermissions,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppResource,
  statefulAppResourceRef,
  statefulAppsPermissionRules,
} from '@stateful-apps/backstage-plugin-node';
import { AppStore } from '../status/AppStore';
import { namespacePatternRule } from './AccessControl';
import { AppOwners } from './owners';

/** Applies a decision to one app. */
export type AppMatcher = (
  decision: PolicyDecision,
  resource: AppResource | undefined,
) => boolean;

type Apps = { store: AppStore; owners: AppOwners };

/**
 * Apps as a resource type of the permission framework. Backstage accepts one
 * only during its startup, which can end before the apps are known.
 */
export class AppType {
  #apps?: Apps;

  constructor(private readonly registry: PermissionsRegistryService) {
    registry.addResourceType({
      resourceRef: statefulAppResourceRef,
      permissions: statefulAppsPermissions,
      rules: Object.values(statefulAppsPermissionRules),
      getResources: refs => this.#resources(refs),
    });
  }

  /** Makes these apps the resources. */
  serve(apps: Apps): AppMatcher {
    this.#apps = apps;
    const ruleset = this.registry.getPermissionRuleset(statefulAppResourceRef);
    return createConditionAuthorizer({
      getRuleByName: name =>
        name === namespacePatternRule.name
          ? namespacePatternRule
          : ruleset.getRuleByName(name),
    });
  }

  async #resources(refs: string[]): Promise<Array<AppResource | undefined>> {
    if (!this.#apps)
      throw new ServiceUnavailableError(
        'The Stateful apps plugin has not started.',
      );
    const { store, owners } = this.#apps;
    const records = new Map(
      [...store.records()].map(it => [stringifyAppRef(it.view.ref), it]),
    );
    const found = refs.map(ref => records.get(ref));
    await owners.load(found);
    return found.map(it => it && { ref: it.view.ref, owners: owners.of(it) });
  }
}
