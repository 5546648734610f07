import {
  AppManifests,
  CreateAppRequest,
  PreflightFinding,
} from '@stateful-apps/backstage-plugin-common';
import {
  addMetadata,
  AppInputs,
  appliedOptions,
  changesPods,
  checkCompanyRules,
  defaultsFor,
  ExistingApp,
  fitManifests,
  fitRequest,
  matchesNamespace,
  PreflightFacts,
  readOptions,
  recordDefaults,
  recordedDefaults,
  withDefaults,
} from '@stateful-apps/backstage-plugin-common/internal';
import { readExistingApp } from '../readExistingApp';
import { clusterErrorMessage, knownObjects } from './clusterReads';
import { gatherPreflightFacts, PreflightSources } from './gatherPreflightFacts';

export interface PreparedRequest {
  facts: PreflightFacts;
  manifests: AppManifests;
  app?: ExistingApp;
}

/** Fits a request to the app that it would change, and gathers the facts for its preflight. */
export async function prepareRequest(
  asked: CreateAppRequest,
  sources: PreflightSources & {
    observed: AppInputs | undefined;
    /** Whether this request has already removed servers, so `bootstrap-expect` is still to follow. */
    hasShrunk: boolean;
  },
): Promise<PreparedRequest> {
  const { gateway, settings, observed, hasShrunk, signal } = sources;
  const { ref } = asked;
  const { namespaces = [] } = settings.clusters.get(ref.cluster) ?? {};
  let unread: string | undefined;
  const found = matchesNamespace(namespaces, ref.namespace)
    ? await readExistingApp(gateway, ref, signal).catch(error => {
        unread = clusterErrorMessage(error);
        return undefined;
      })
    : undefined;
  const app = found && {
    ...found,
    storageClasses: observed?.claims.flatMap(it => it.storageClassName ?? []),
  };
  const defaults = app
    ? recordedDefaults(app.set)
    : defaultsFor(asked.options, settings.defaults);
  const request = fitRequest(
    withDefaults(asked, defaults),
    app,
    settings.defaultImages,
  );
  let manifests = recordDefaults(
    fitManifests(request, app, hasShrunk || undefined),
    defaults,
  );
  if (!app) addMetadata(manifests, settings.defaultMetadata);
  let facts = await gatherPreflightFacts(request, manifests, sources);
  // Only the dry run shows that a setting which the request omits stays anyway.
  if (
    app &&
    !hasShrunk &&
    changesPods(request, app) &&
    !changesPods({ ...request, options: appliedOptions(facts) }, app)
  ) {
    manifests = recordDefaults(fitManifests(request, app, false), defaults);
    facts = await gatherPreflightFacts(request, manifests, sources);
  }
  // Without the current settings, the request would replace the running image with the default.
  if (
    unread &&
    facts.objects.some(
      it => it.object.kind === 'StatefulSet' && it.state === 'present',
    )
  ) {
    facts.cluster.unreachable = unread;
  }
  return {
    facts: {
      ...facts,
      current: app && readOptions(app),
      observed,
      refusals: brokenRules(request, app, sources),
      hasOwnDefaultImage:
        settings.defaultImages?.[request.options.kind] !== undefined,
    },
    manifests,
    app,
  };
}

/** The settings of a request that config does not allow. */
export function brokenRules(
  request: CreateAppRequest,
  app: ExistingApp | undefined,
  { settings, watched }: Pick<PreflightSources, 'settings' | 'watched'>,
): PreflightFinding[] {
  const { namespace } = request.ref;
  const defaults = app
    ? recordedDefaults(app.set)
    : defaultsFor(request.options, settings.defaults);
  return checkCompanyRules(request, {
    current: app && readOptions(app),
    defaults: {
      ...defaults,
      labels: { ...settings.defaultMetadata?.labels, ...defaults.labels },
    },
    allowed: settings.allowedSettings,
    services: knownObjects(watched, 'services', namespace),
    budgets: knownObjects(watched, 'poddisruptionbudgets', namespace),
  });
}
