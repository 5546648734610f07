import {
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';

/** Lists the routes of an Express router and of the routers mounted in it. */
function routesIn(router, prefix = ''): string[] {
  return (router.stack ?? []).flatMap(({ route, handle, regexp }) => {
    if (!route) return routesIn(handle, `${prefix}${mountPathOf(regexp)}`);
    return Object.keys(route.methods).flatMap(method =>
      [route.path]
        .flat()
        .map(path => `${method.toUpperCase()} ${prefix}${path}`),
    );
  });
}

/** Express 4 keeps a mount path only as a regular expression, such as `^\/v1\/?(?=\/|$)`. */
function mountPathOf({ source }: RegExp): string {
  return source.slice(1).replace('\\/?(?=\\/|$)', '').replaceAll('\\', '');
}

/**
 * Replaces the HTTP router service of a test backend with one that records the
 * routers that plugins add. That backend serves no plugin routes.
 */
export function recordRoutes() {
  const added = [];
  return {
    feature: createServiceFactory({
      service: coreServices.httpRouter,
      deps: { plugin: coreServices.pluginMetadata },
      factory: ({ plugin }) => ({
        use: router => void added.push({ pluginId: plugin.getId(), router }),
        addAuthPolicy() {},
      }),
    }),

    /** Sorted, and in OpenAPI's notation: `GET /apps/{cluster}`. */
    routesOf: (pluginId: string): string[] =>
      added
        .filter(it => it.pluginId === pluginId)
        .flatMap(({ router }) => routesIn(router))
        // Backstage's own services add routes below /.backstage and /.well-known.
        .filter(route => !route.includes(' /.'))
        .map(route => route.replace(/:(\w+)/g, '{$1}'))
        .sort(),
  };
}
