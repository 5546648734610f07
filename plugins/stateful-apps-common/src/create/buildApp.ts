import { CreateAppRequest } from '../model';
import { buildConsulApp } from './consul/buildConsulApp';
import { AppManifests } from './manifests';
import { buildNginxApp } from './nginx/buildNginxApp';
import { withPodOptions } from './podOptions';

/**
 * Builds the manifests of a requested app of any kind.
 *
 * @param request - validated by `parseCreateAppRequest`.
 *
 * @public
 */
export function buildApp(request: CreateAppRequest): AppManifests {
  const { options } = request;
  return withPodOptions(
    options.kind === 'consul'
      ? buildConsulApp({ ...request, options })
      : buildNginxApp({ ...request, options }),
    options,
  );
}
