import {
  AppOptions,
  asRecord,
  CreateAppRequest,
  pathsOf,
  resolveConsulOptions,
  resolveNginxOptions,
  withoutRemovedPages,
} from '../../common';
import { describedEntity } from '../describedEntity';
import { canonical } from './fitToApp';
import { mergePatch } from './mergePatch';
import { ExistingApp, readOptions } from './readOptions';

type Settings = Record<string, unknown>;

/** The options lack these if the caller chose `default` or an empty list. */
const CLEARABLE = ['podSecurity', 'imagePullSecrets', 'tolerations'];

function resolve(kind: AppOptions['kind'], settings: unknown): AppOptions {
  const choices = asRecord(settings) ?? {};
  return kind === 'consul'
    ? resolveConsulOptions(choices)
    : resolveNginxOptions(choices);
}

/** What the caller chose, as the merge patch that `update` would take. */
function chosenSettings({ options, given }: CreateAppRequest): Settings {
  const values: Settings = { ...options };
  const paths = given
    ? [...pathsOf(options), ...CLEARABLE].filter(it => given.includes(it))
    : pathsOf(options);
  const chosen: Settings = {};
  for (const [name, part] of paths.map(it => it.split('.')))
    chosen[name] = part
      ? { ...asRecord(chosen[name]), [part]: asRecord(values[name])![part] }
      : (values[name] ?? null);
  // A value that no default explains is never dropped, even if `given` lacks it.
  const usual: Settings = { ...resolve(options.kind, mergePatch({}, chosen)) };
  for (const [name, value] of Object.entries(values)) {
    const isExplained = canonical(value) === canonical(usual[name]);
    if (!isExplained && value !== undefined) chosen[name] = value;
  }
  return chosen;
}

/**
 * Replaces the defaults of a request with an app's own settings.
 *
 * @internal
 */
export function keepOmitted(
  request: CreateAppRequest,
  settings: object,
): CreateAppRequest {
  const chosen = chosenSettings(request);
  const options = resolve(request.options.kind, mergePatch(settings, chosen));
  return {
    ...request,
    given: pathsOf(chosen),
    options:
      options.kind === 'nginx'
        ? withoutRemovedPages(options, chosen.html)
        : options,
  };
}

/**
 * Completes a request for a running app with everything that it omits.
 *
 * @internal
 */
export function keepOmittedOfApp(
  request: CreateAppRequest,
  app: ExistingApp,
): CreateAppRequest {
  const current = readOptions(app);
  if (current?.kind !== request.options.kind) return request;
  const { labels = {}, annotations = {} } = app.set.metadata;
  const entity = request.entity && {
    ...describedEntity({ labels, annotations })?.description,
    ...request.entity,
  };
  // `recommended` implies `restricted`, so the settings do not name it.
  const dropsPreset =
    current.kind === 'consul' &&
    request.options.kind === 'consul' &&
    current.preset === 'recommended' &&
    request.options.preset === 'course';
  return keepOmitted(
    { ...request, entity },
    { ...(dropsPreset && { podSecurity: 'restricted' }), ...current },
  );
}
