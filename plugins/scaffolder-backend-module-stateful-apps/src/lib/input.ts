import { z } from 'zod/v3';

const DNS_LABEL = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

/** Not `.regex()`: the scaffolder would apply that pattern before the value is normalized. */
function dnsLabel(message: string) {
  return z
    .string()
    .trim()
    .toLowerCase()
    .refine(text => DNS_LABEL.test(text), message);
}

/** The fields that name an app which exists. */
export const appRefShape = {
  cluster: z
    .string()
    .trim()
    .min(1)
    .max(253)
    .describe(
      'Cluster of the app, by its name in the configuration of the Kubernetes plugin, for example practice',
    ),
  namespace: dnsLabel('is no name of a namespace').describe(
    'Namespace of the app, for example course',
  ),
  name: dnsLabel('is no name of an app').describe(
    'Name of its StatefulSet, for example consul',
  ),
};
