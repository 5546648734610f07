import {
  ANNOTATION_CONTAINER,
  ANNOTATION_CACHE_VOLUMES,
  ANNOTATION_DATA_VOLUMES,
  ANNOTATION_KIND,
  ANNOTATION_LEAVES_ON_STOP,
  ANNOTATION_PORT,
  ANNOTATION_REPLICATION,
  ANNOTATION_WEB_PATH,
} from '../../annotations';
import { asRecord } from '../../lib/json';
import { cleanText, splitNames } from '../../lib/text';
import {
  AppKindName,
  DetectedApp,
  DetectedSetting,
  WorkloadTraits,
} from '../../model';
import { TemplateContainer } from './templateContainer';
import { isWebPath } from './web';

const KINDS: readonly AppKindName[] = ['consul', 'web', 'other'];
const TLS_PORTS = new Set([443, 8443, 8501]);
const SHOWN_LENGTH = 64;

/** The annotations by which users describe an app. Collects an error for each invalid one. */
export class AppAnnotations {
  readonly errors: string[] = [];
  readonly #annotations: Record<string, unknown> | undefined;

  constructor(annotations: unknown) {
    this.#annotations = asRecord(annotations);
  }

  kind(): AppKindName | undefined {
    const value = this.#read(ANNOTATION_KIND)?.toLowerCase();
    if (value === undefined) return undefined;
    return (
      KINDS.find(kind => kind === value) ??
      this.#reject(ANNOTATION_KIND, 'use consul, web or other')
    );
  }

  container(
    containers: readonly TemplateContainer[],
  ): TemplateContainer | undefined {
    const value = this.#read(ANNOTATION_CONTAINER)?.toLowerCase();
    if (value === undefined) return undefined;
    const names = containers.map(({ name }) => name).join(', ');
    return (
      containers.find(({ name }) => name === value) ??
      this.#reject(ANNOTATION_CONTAINER, `the pod's containers are ${names}`)
    );
  }

  replication(): Pick<WorkloadTraits, 'replication' | 'hasShards'> | undefined {
    const value = this.#read(ANNOTATION_REPLICATION)?.toLowerCase();
    if (value === undefined) return undefined;
    const words = [...new Set(splitNames(value))].sort().join();
    for (const replication of [
      'quorum',
      'primary',
      'shards',
      'independent',
    ] as const) {
      if (words === replication) return { replication };
      if (words === `${replication},shards` && replication !== 'primary')
        return { replication, hasShards: true };
    }
    return this.#reject(
      ANNOTATION_REPLICATION,
      'use quorum, primary, shards or independent, or quorum,shards',
    );
  }

  dataVolumes(volumes: readonly string[]): string[] | undefined {
    return this.#volumesIn(ANNOTATION_DATA_VOLUMES, volumes);
  }

  cacheVolumes(volumes: readonly string[]): string[] | undefined {
    return this.#volumesIn(ANNOTATION_CACHE_VOLUMES, volumes);
  }

  /** One unknown name voids the list, because a typo would turn the data into scratch space. */
  #volumesIn(key: string, volumes: readonly string[]): string[] | undefined {
    const value = this.#read(key)?.toLowerCase();
    if (value === undefined) return undefined;
    const names = [...new Set(splitNames(value))];
    if (names.length > 0 && names.every(it => volumes.includes(it)))
      return names;
    if (names.join() === 'none') return [];
    return this.#reject(
      key,
      volumes.length > 0
        ? `use none, or some of the pod's volumes: ${volumes.join(', ')}`
        : 'the pod has no volumes, so use none',
    );
  }

  /** The app with the annotated port, web path and behavior on stopping. */
  applyTo(
    app: DetectedApp,
    containers: readonly TemplateContainer[],
  ): DetectedApp {
    return this.#withLeaving(this.#withPath(this.#withPort(app, containers)));
  }

  #withLeaving(app: DetectedApp): DetectedApp {
    const value = this.#read(ANNOTATION_LEAVES_ON_STOP)?.toLowerCase();
    if (value === undefined || !app.provider) return app;
    if (value !== 'true' && value !== 'false') {
      this.#reject(ANNOTATION_LEAVES_ON_STOP, 'use true or false');
      return app;
    }
    return {
      ...app,
      provider: { ...app.provider, leavesOnStop: value === 'true' },
      settings: [...app.settings, annotationSetting('leaves-on-stop', value)],
    };
  }

  #withPort(
    app: DetectedApp,
    containers: readonly TemplateContainer[],
  ): DetectedApp {
    const value = this.#read(ANNOTATION_PORT)?.toLowerCase();
    if (value === undefined || app.provider?.error) return app;
    if (!app.endpoint) {
      this.#reject(ANNOTATION_PORT, `set ${ANNOTATION_KIND} to consul or web`);
      return app;
    }
    const { tlsPort, ...endpoint } = app.endpoint;
    const prefix = (['http', 'https'] as const).find(scheme =>
      value.startsWith(`${scheme}:`),
    );
    const name = value.slice(prefix ? prefix.length + 1 : 0).trim();
    const port = /^\d{1,5}$/.test(name)
      ? Number(name)
      : containers
          .find(it => it.name === endpoint.container)
          ?.ports.find(it => it.name === name)?.port;
    if (!port || port > 65535) {
      this.#reject(
        ANNOTATION_PORT,
        `use a number from 1 to 65535, or the name of a port of container ${endpoint.container}`,
      );
      return app;
    }
    const isTls =
      port === endpoint.port
        ? endpoint.scheme === 'https'
        : name === 'https' || port === tlsPort || TLS_PORTS.has(port);
    const scheme = prefix ?? (isTls ? 'https' : 'http');
    const replaced = ['scheme', `${scheme}-port`];
    return {
      ...app,
      // The provider's objection is to its own choice of port.
      ...(app.provider &&
        port !== endpoint.port && {
          provider: { ...app.provider, accessProblem: undefined },
        }),
      endpoint: {
        ...endpoint,
        scheme,
        port,
        ...(scheme === 'http' && tlsPort && { tlsPort }),
      },
      settings: [
        ...app.settings.filter(it => !replaced.includes(it.name)),
        annotationSetting('scheme', scheme),
        annotationSetting(`${scheme}-port`, String(port)),
      ],
    };
  }

  #withPath(app: DetectedApp): DetectedApp {
    const path = this.#read(ANNOTATION_WEB_PATH);
    if (path === undefined) return app;
    if (app.kind !== 'web' || !app.endpoint) {
      this.#reject(ANNOTATION_WEB_PATH, `set ${ANNOTATION_KIND} to web`);
      return app;
    }
    if (!isWebPath(path)) {
      this.#reject(
        ANNOTATION_WEB_PATH,
        'use a path such as /healthz, without a query or dot segments',
      );
      return app;
    }
    return {
      ...app,
      endpoint: { ...app.endpoint, path },
      settings: [...app.settings, annotationSetting('web-path', path)],
    };
  }

  #read(key: string): string | undefined {
    const value = this.#annotations?.[key];
    return typeof value === 'string' ? value.trim() : undefined;
  }

  #reject(key: string, fix: string): undefined {
    const value = cleanText(this.#read(key) ?? '', SHOWN_LENGTH);
    this.errors.push(`Annotation ${key}="${value}" is not applied: ${fix}.`);
    return undefined;
  }
}

/** A setting that an annotation made. */
export function annotationSetting(
  name: string,
  value: string,
): DetectedSetting {
  return { name, value, source: 'annotation' };
}
