import {
  AppManifests,
  CreateAppRequest,
  PreflightFinding,
} from '@stateful-apps/backstage-plugin-common';
import {
  addMetadata,
  AppInputs,
  defaultsFor,
  matchesNamespace,
  pullGitIfAbsent,
  recordDefaults,
  recordedDefaults,
  setOf,
  withDefaults,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  appliedOptions,
  changesPods,
  checkCompanyRules,
  ExistingApp,
  fitManifests,
  fitRequest,
  keepOmitted,
  keepOmittedOfApp,
  KeptApp,
  markClaims,
  PreflightFacts,
  readOptions,
  spareFilledVolumes,
} from '@stateful-apps/engine/create';
import { readExistingApp } from '../readExistingApp';
import { CreateSettings } from '../settings';
import { clusterErrorMessage, knownObjects } from './clusterReads';
import { gatherPreflightFacts, PreflightSources } from './gatherPreflightFacts';
import { readKeptApp } from './readKeptApp';

export interface PreparedRequest {
  facts: PreflightFacts;
  manifests: AppManifests;
  app?: ExistingApp;
}

/** What a request meets in the cluster. */
interface Predecessor {
  app?: ExistingApp;
  kept?: KeptApp;
  filledOrdinals: number[];
  /** Why the app's objects could not be read. */
  unreadApp?: string;
  /** Why its PVCs or Secrets could not be listed. */
  unreadClaims?: string;
}

async function readPredecessor(
  request: CreateAppRequest,
  sources: PreflightSources,
): Promise<Predecessor> {
  const { gateway, settings, signal } = sources;
  const { ref, options } = request;
  const { namespaces = [] } = settings.clusters.get(ref.cluster) ?? {};
  const found: Predecessor = { filledOrdinals: [] };
  if (!matchesNamespace(namespaces, ref.namespace)) return found;
  try {
    found.app = await readExistingApp(gateway, ref, signal);
  } catch (error) {
    found.unreadApp = clusterErrorMessage(error);
  }
  if (found.app && options.kind === 'consul') return found;
  try {
    return { ...found, ...(await readKeptApp(request, !found.app, sources)) };
  } catch (error) {
    return { ...found, unreadClaims: clusterErrorMessage(error) };
  }
}

/**
 * Fills in what a request omits: from the running app, or else from what
 * is known of a deleted one and from config.
 */
function completeRequest(
  asked: CreateAppRequest,
  { app, kept }: Predecessor,
  { defaults: config, defaultImages }: CreateSettings,
) {
  if (app) {
    const defaults = recordedDefaults(app.set);
    // A list replaces the app's own, which includes its default tolerations.
    const { tolerations } = asked.options.tolerations ? defaults : {};
    const request = withDefaults(asked, { tolerations });
    return {
      defaults,
      request: fitRequest(keepOmittedOfApp(request, app), app, defaultImages),
    };
  }
  const request = kept ? keepOmitted(asked, kept.settings) : asked;
  const defaults = defaultsFor(request.options, config);
  if (kept) delete defaults.datacenter;
  const images = {
    ...defaultImages,
    ...(kept?.settings.image && {
      [request.options.kind]: kept.settings.image,
    }),
  };
  return {
    defaults,
    request: fitRequest(withDefaults(request, defaults), undefined, images),
  };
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
  const { settings, observed, hasShrunk } = sources;
  const found = await readPredecessor(asked, sources);
  const { kept, filledOrdinals } = found;
  const app = found.app && {
    ...found.app,
    storageClasses: observed?.claims.flatMap(it => it.storageClassName ?? []),
  };
  const { request, defaults } = completeRequest(
    asked,
    { ...found, app },
    settings,
  );
  const build = (replacesPods?: boolean): AppManifests => {
    const built = fitManifests(request, app, replacesPods);
    recordDefaults(built, defaults);
    spareFilledVolumes(built, request, app, filledOrdinals);
    if (app) return built;
    addMetadata(built, settings.defaultMetadata);
    // Unmarked PVCs are from an app that had neither of these.
    if (kept && !kept.isMarked) return built;
    markClaims(built, request.options);
    pullGitIfAbsent(setOf(built));
    return built;
  };
  let manifests = build(hasShrunk || undefined);
  let facts = await gatherPreflightFacts(request, manifests, sources);
  // Only the dry run shows that a setting which the request removes stays anyway.
  if (
    app &&
    !hasShrunk &&
    changesPods(request, app) &&
    !changesPods({ ...request, options: appliedOptions(facts) }, app)
  ) {
    manifests = build(false);
    facts = await gatherPreflightFacts(request, manifests, sources);
  }
  // Without the current settings, the request would replace them with defaults.
  const hasSet = facts.objects.some(
    it => it.object.kind === 'StatefulSet' && it.state === 'present',
  );
  if (hasSet && found.unreadApp) facts.cluster.unreachable = found.unreadApp;
  if (facts.namespace.state !== 'missing' && found.unreadClaims)
    facts.cluster.unreachable ??= found.unreadClaims;
  return {
    facts: {
      ...facts,
      current: app && readOptions(app),
      kept,
      filledOrdinals,
      observed,
      refusals: brokenRules(request, app, sources, kept),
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
  kept?: KeptApp,
): PreflightFinding[] {
  const { namespace } = request.ref;
  const defaults = app
    ? recordedDefaults(app.set)
    : defaultsFor(request.options, settings.defaults);
  return checkCompanyRules(request, {
    current: app ? readOptions(app) : kept?.last,
    defaults: {
      ...defaults,
      labels: { ...settings.defaultMetadata?.labels, ...defaults.labels },
    },
    allowed: settings.allowedSettings,
    services: knownObjects(watched, 'services', namespace),
    budgets: knownObjects(watched, 'poddisruptionbudgets', namespace),
  });
}
