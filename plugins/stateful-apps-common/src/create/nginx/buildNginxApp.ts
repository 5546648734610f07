import type { StatefulSet } from 'kubernetes-types/apps/v1';
import type { Container, PodSpec } from 'kubernetes-types/core/v1';
import { ANNOTATION_SAME_PAGE } from '../../annotations';
import { CreateAppRequest, NginxOptions } from '../../model';
import { BuildContext, buildContext } from '../buildContext';
import {
  buildAffinity,
  buildBudget,
  buildPullSecrets,
  buildServices,
  buildVolume,
} from '../buildObjects';
import { AppManifests, KubernetesObject } from '../manifests';
import { HTML_VOLUMES, htmlContainer } from './htmlContainer';
import { pagesOf } from './pages';
import { UNPRIVILEGED_CONFIG, unprivilegedPod } from './unprivileged';

type NginxRequest = CreateAppRequest & { options: NginxOptions };

const SERVICE_PORT = {
  name: 'http',
  port: 80,
  protocol: 'TCP',
  targetPort: 'http',
};

function configName({ name }: BuildContext): string {
  return `${name}-nginx-conf`;
}

function buildContainer({ image, resources }: NginxOptions): Container {
  return {
    name: 'nginx',
    image,
    ports: [{ name: 'http', containerPort: 80, protocol: 'TCP' }],
    readinessProbe: {
      // A TCP probe, because a server that returns 403 or 404 is still ready.
      tcpSocket: { port: 'http' },
      periodSeconds: 5,
    },
    ...(Object.keys(resources).length > 0 && { resources }),
    securityContext: { allowPrivilegeEscalation: false },
    volumeMounts: [
      { name: HTML_VOLUMES.html, mountPath: '/usr/share/nginx/html' },
    ],
  };
}

function buildSet(
  context: BuildContext,
  request: NginxRequest,
  pages: string | undefined,
): KubernetesObject {
  const { options } = request;
  const html = buildVolume(context, HTML_VOLUMES.html, options.volume);
  const volumes = [
    ...html.volumes,
    ...(pages === undefined
      ? []
      : [{ name: HTML_VOLUMES.pages, configMap: { name: pages } }]),
  ];
  const pod: PodSpec = {
    // Nothing in the pod calls the API server.
    automountServiceAccountToken: false,
    terminationGracePeriodSeconds: 10,
    ...buildPullSecrets(options),
    // Only preferred, so that all replicas also start on a single node.
    affinity: buildAffinity(context, {
      type: 'preferred',
      topologyKey: 'kubernetes.io/hostname',
    }),
    securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
    initContainers: [htmlContainer(request)],
    containers: [buildContainer(options)],
    ...(volumes.length > 0 && { volumes }),
  };
  const spec: StatefulSet['spec'] = {
    serviceName: context.name,
    replicas: options.replicas,
    selector: { matchLabels: context.selector },
    template: {
      metadata: { labels: context.labels },
      spec: options.podSecurity
        ? unprivilegedPod(pod, options.podSecurity, configName(context))
        : pod,
    },
    ...(html.claimTemplates.length > 0 && {
      volumeClaimTemplates: html.claimTemplates,
    }),
  };
  const metadata = { ...context.meta(context.name), ...context.setMarks };
  // A repository without ordinal folders gives every replica the same pages.
  if (options.html.source === 'git') {
    metadata.annotations = {
      ...metadata.annotations,
      [ANNOTATION_SAME_PAGE]: 'intended',
    };
  }
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata,
    spec,
  };
}

/**
 * Builds the manifests of an nginx app.
 *
 * @param request - validated by `parseCreateAppRequest`.
 */
export function buildNginxApp(
  request: CreateAppRequest & { options: NginxOptions },
): AppManifests {
  const context = buildContext(request, 'nginx');
  const pages = pagesOf(request);
  const configMap = `${context.name}-html`;
  const ports = { members: [SERVICE_PORT], clients: [SERVICE_PORT] };
  const objects: KubernetesObject[] = [
    ...buildServices(context, ports, false),
    buildBudget(context),
    buildSet(context, request, pages && configMap),
  ];
  if (pages) {
    objects.unshift({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: context.meta(configMap),
      data: pages,
    });
  }
  if (request.options.podSecurity) {
    objects.unshift({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: context.meta(configName(context)),
      data: { 'nginx.conf': UNPRIVILEGED_CONFIG },
    });
  }
  return { objects, secrets: [] };
}
