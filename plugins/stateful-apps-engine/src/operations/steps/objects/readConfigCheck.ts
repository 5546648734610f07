import type { PodSpec } from 'kubernetes-types/core/v1';
import { cleanText, holdsConfig, STOP } from '../../../common';

/**
 * Interprets the end of that pod's log.
 *
 * @returns `incomplete` if Consul misses a file that only a real pod gets, from a PVC, an init container or an injector.
 * @internal
 */
export function readConfigCheck(
  { containers, volumes = [] }: PodSpec,
  log: string,
  podName?: string,
): {
  outcome: 'started' | 'valid' | 'incomplete' | 'rejected';
  output: string;
} {
  const last = Math.max(
    log.lastIndexOf('Error starting agent'),
    log.lastIndexOf('==> '),
    0,
  );
  const output = cleanText(log.slice(last).replace(/\s+/g, ' ').trim(), 1000);
  if (new RegExp(`watch type: ${STOP}`).test(log))
    return { outcome: 'started', output };
  const [{ command = [], volumeMounts = [] }] = containers;
  if (new RegExp(`log level: ${STOP}`, 'i').test(log)) {
    const hasFiles = command.some(it => /^-config-(dir|file)=/.test(it));
    return { outcome: hasFiles ? 'valid' : 'incomplete', output };
  }
  const paths = output.match(/\/[^\s:"'\\]+/g) ?? [];
  const [mount] = volumeMounts
    .filter(it =>
      paths.some(path =>
        `${path}/`.startsWith(it.mountPath.replace(/\/?$/, '/')),
      ),
    )
    .sort((a, b) => b.mountPath.length - a.mountPath.length);
  const isMounted =
    volumes.some(it => it.name === mount?.name && holdsConfig(it)) &&
    !(podName && output.includes(podName));
  return {
    outcome:
      /no such file|is a directory/i.test(output) && !isMounted
        ? 'incomplete'
        : 'rejected',
    output,
  };
}
