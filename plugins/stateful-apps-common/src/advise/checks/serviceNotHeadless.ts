import { evidence } from '../../assess/checks/check';
import { hasData, unknownReason } from '../../assess/contextQueries';
import { AdviceCheck } from '../AdviceCheck';

/** A governing Service with an address of its own. @internal */
export const serviceNotHeadless: AdviceCheck = {
  reason: 'ServiceNotHeadless',
  check({ context, set }) {
    if (!set.serviceName) return undefined;
    if (!hasData(context, 'services')) {
      return {
        notChecked: `Not known whether the governing Service is headless: ${unknownReason(
          context,
          'services',
        )}.`,
      };
    }
    const { service } = context.inputs;
    // That it is missing is told with the identities' names.
    if (!service || service.headless) return undefined;
    const isPlain = service.type === undefined;
    return {
      severity: 'low',
      sentence: `The governing Service ${service.name} is not headless.`,
      risk: `Kubernetes promises names like ${set.name}-${set.startOrdinal}.${service.name} for headless Services only. Some DNS servers give them all the same; by others the identities have no names.`,
      remedy: isPlain
        ? 'Make it headless. Its address cannot be changed, so it is made anew; clients that use its name then reach the pods themselves, at the ports of the pods. Those that use its address lose it: give them a Service of their own first.'
        : `It is of type ${service.type} and serves clients from outside. Give them a Service of their own, then make this one headless.`,
      evidence: [
        evidence(`Service/${service.name}`, 'spec.clusterIP', 'an address'),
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
          // What the API server gave the old one goes.
          body: () => ({ spec: { clusterIP: 'None', clusterIPs: null } }),
          remakes: true,
        },
      }),
    };
  },
};
