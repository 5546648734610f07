import { hasData, unknownReason } from '../../status/contextQueries';
import { evidence } from '../../status/evidence';
import { isOpaque } from '../../status/workload';
import { AdviceCheck } from '../AdviceCheck';

/**
 * The governing Service has a cluster IP.
 * Source: https://github.com/kubernetes/dns/blob/master/docs/specification.md
 */
export const serviceNotHeadless: AdviceCheck = {
  reason: 'ServiceNotHeadless',
  check({ context, set }) {
    if (!set.serviceName) return undefined;
    if (!hasData(context, 'services')) {
      return {
        notChecked: `Unknown whether the governing Service is headless: ${unknownReason(context, 'services')}.`,
      };
    }
    const { service } = context.inputs;
    // A missing Service is reported with the replicas' DNS names.
    if (!service || service.headless) return undefined;
    // Without a selector, the app writes the Endpoints, which are deleted with the Service. Patroni keeps its leader lock there.
    if (Object.keys(service.selector).length === 0) return undefined;
    // A single replica has no peer that needs its name.
    if (isOpaque(set) && set.replicas < 2) return undefined;
    // A headless Service maps no ports, so clients of a mapped port would fail.
    const mapped = service.ports.find(({ port, targetPort = String(port) }) =>
      /^\d+$/.test(targetPort) ? Number(targetPort) !== port : isOpaque(set),
    );
    const isPlain = service.type === undefined && !mapped;
    const use = service.type
      ? `is of type ${service.type} and serves external clients`
      : `maps port ${mapped?.port} to ${mapped?.targetPort} for its clients`;
    return {
      severity: 'low',
      sentence: `The governing Service ${service.name} is not headless.`,
      risk: `Kubernetes guarantees DNS names such as ${set.name}-${set.startOrdinal}.${service.name} only for headless Services. With some DNS servers, the pods have no names.`,
      remedy: isPlain
        ? 'Make the Service headless. clusterIP is immutable, so the Service is recreated. Clients that use its name then connect directly to the pods, on the pods’ ports. Clients that use its IP lose it: create a separate Service for them first.'
        : `The Service ${use}. Create a separate Service for them, then make this one headless.`,
      evidence: [
        evidence(`Service/${service.name}`, 'spec.clusterIP', 'a cluster IP'),
        evidence(`StatefulSet/${set.name}`, 'spec.serviceName', service.name),
      ],
      ...(isPlain && {
        patch: {
          type: 'strategic',
          object: {
            apiVersion: 'v1',
            kind: 'Service',
            name: service.name,
            namespace: service.namespace,
          },
          // Drop the IPs that the API server assigned to the old Service.
          body: () => ({ spec: { clusterIP: 'None', clusterIPs: null } }),
          remakes: true,
        },
      }),
    };
  },
};
