import { DetectedApp, DetectedSetting } from '../../model';
import { AppDetector, baseName, TemplateContainer } from './templateContainer';

const IMAGE_NAMES = new Set(['nginx', 'nginx-unprivileged']);
const PORT_NAMES = new Set(['http', 'web']);
const TLS_PORTS = new Set([443, 8443]);
const CONFIGURATION =
  /\/etc\/nginx(?:\/?$|\/(?:conf\.d|templates|sites-|nginx\.conf))|\/nginx\/conf/;

/** The default document root and port of each image. */
const IMAGE_DEFAULTS = [
  { image: /(?:^|\/)bitnami[^/]*\/nginx/, directory: '/app', port: 8080 },
  {
    image: /nginx-unprivileged/,
    directory: '/usr/share/nginx/html',
    port: 8080,
  },
  { image: /nginx/, directory: '/usr/share/nginx/html', port: 80 },
];

type Port = TemplateContainer['ports'][number];

export function runsNginx(container: TemplateContainer): boolean {
  return (
    IMAGE_NAMES.has(container.imageName) ||
    container.words.some((word, index) => {
      const startsCommand =
        index === 0 || ['exec', ';'].includes(container.words[index - 1]);
      return startsCommand && baseName(word) === 'nginx';
    })
  );
}

function isPlain({ name }: Port): boolean {
  return name !== undefined && PORT_NAMES.has(name);
}

function hasTls(port: Port): boolean {
  return port.name === 'https' || (TLS_PORTS.has(port.port) && !isPlain(port));
}

/** Whether the manifest replaces the image's server configuration, which sets the document root. */
function hasOwnConfiguration({
  mountPaths,
  words,
}: TemplateContainer): boolean {
  return (
    words.includes('-c') ||
    [...mountPaths, ...words].some(text => CONFIGURATION.test(text))
  );
}

function isMounted({ mountPaths }: TemplateContainer, root: string): boolean {
  return mountPaths.some(mountPath => {
    const path = mountPath.endsWith('/') ? mountPath : `${mountPath}/`;
    return path.startsWith(`${root}/`) || `${root}/`.startsWith(path);
  });
}

/** Reads a container as a web server, whatever it looks like. */
export function readWebApp(container: TemplateContainer): DetectedApp {
  const { ports, readinessProbe } = container;
  const { httpPort, httpScheme, httpPath = '/' } = readinessProbe ?? {};
  const isConfigured = hasOwnConfiguration(container);
  const probed =
    isConfigured && httpPort ? { port: httpPort, name: httpScheme } : undefined;
  const declared =
    ports.find(isPlain) ??
    ports.find(({ port }) => port === 80) ??
    ports[0] ??
    probed;
  const defaults = IMAGE_DEFAULTS.find(({ image }) =>
    image.test(container.image),
  );
  const port = declared?.port ?? defaults?.port ?? 80;
  let portSource: DetectedSetting['source'] = defaults ? 'image' : 'default';
  if (declared) portSource = 'ports';
  const scheme = declared && hasTls(declared) ? 'https' : 'http';

  const settings: DetectedSetting[] = [
    { name: `${scheme}-port`, value: String(port), source: portSource },
  ];
  const root =
    defaults && (!isConfigured || isMounted(container, defaults.directory))
      ? defaults.directory
      : undefined;
  if (root) {
    settings.unshift({ name: 'document root', value: root, source: 'image' });
  }
  // A server without a known document root, such as a proxy, need not serve `/`.
  const usesProbePath =
    !root && httpPort === port && httpPath !== '/' && isWebPath(httpPath);
  return {
    kind: 'web',
    settings,
    endpoint: {
      container: container.name,
      scheme,
      port,
      ...(usesProbePath && { path: httpPath }),
    },
    ...(root && { data: { container: container.name, path: root } }),
  };
}

/**
 * Detects nginx by its image or command. A port named `http` is not enough,
 * because the effect of `GET /` on another app is unknown. Only the first
 * container counts, because nginx as a sidecar fronts another app.
 */
export const webDetector: AppDetector = {
  kind: 'web',
  detect([container]) {
    return container && runsNginx(container)
      ? readWebApp(container)
      : undefined;
  },
};

const PATH = /^\/[\w.~/-]{0,255}$/;

/**
 * Whether a path may be requested from a web server. The path is appended to
 * the pod's proxy URL, so it must not be able to leave that URL.
 */
export function isWebPath(path: string): boolean {
  return (
    PATH.test(path) &&
    !path.includes('//') &&
    path.split('/').every(segment => segment !== '.' && segment !== '..')
  );
}
