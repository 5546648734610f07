import type { PodSpec } from 'kubernetes-types/core/v1';
import { PodSecurity } from '../../model';
import { RESTRICTED_CONTAINER, restrictedPod } from '../podSecurity';

/** User and group `nginx` of the official image. */
const IMAGE_IDS = { user: 101, group: 101 };

const PORT = 8080;

/**
 * Replaces the image's configuration, which binds port 80 and writes to
 * directories that belong to root. Redirects are relative, because the
 * Service's port differs from the container's.
 */
export const UNPRIVILEGED_CONFIG = `worker_processes 1;
pid /tmp/nginx.pid;
error_log stderr notice;

events {}

http {
  include /etc/nginx/mime.types;
  default_type application/octet-stream;
  access_log /dev/stdout;
  sendfile on;
  absolute_redirect off;

  client_body_temp_path /tmp/client_body;
  proxy_temp_path /tmp/proxy;
  fastcgi_temp_path /tmp/fastcgi;
  uwsgi_temp_path /tmp/uwsgi;
  scgi_temp_path /tmp/scgi;

  server {
    listen ${PORT};
    root /usr/share/nginx/html;
    index index.html index.htm;
  }
}
`;

const TMP = { name: 'tmp', mountPath: '/tmp' };
const CONFIG = {
  name: 'config',
  mountPath: '/etc/nginx/nginx.conf',
  subPath: 'nginx.conf',
  readOnly: true,
};

/**
 * The nginx pod, changed to run as any non-root user without capabilities.
 *
 * @param configMap - name of the ConfigMap that holds `nginx.conf`.
 */
export function unprivilegedPod(
  pod: PodSpec,
  podSecurity: PodSecurity,
  configMap: string,
): PodSpec {
  return {
    ...pod,
    securityContext: restrictedPod(podSecurity, IMAGE_IDS),
    initContainers: pod.initContainers?.map(container => ({
      ...container,
      // The user may have no home directory, where git looks for its config.
      env: [...(container.env ?? []), { name: 'HOME', value: TMP.mountPath }],
      securityContext: RESTRICTED_CONTAINER,
      volumeMounts: [...(container.volumeMounts ?? []), TMP],
    })),
    containers: pod.containers.map(container => ({
      ...container,
      ports: [{ name: 'http', containerPort: PORT, protocol: 'TCP' }],
      securityContext: RESTRICTED_CONTAINER,
      volumeMounts: [...(container.volumeMounts ?? []), TMP, CONFIG],
    })),
    volumes: [
      ...(pod.volumes ?? []),
      { name: TMP.name, emptyDir: {} },
      { name: CONFIG.name, configMap: { name: configMap } },
    ],
  };
}
