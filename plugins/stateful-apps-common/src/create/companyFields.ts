import { z } from 'zod/v3';
import { whyInvalidEntry } from '../input/defaultMetadata';
import { KEY_PATTERN, VALUE_PATTERN } from '../lib/labels';
import { cleanText } from '../lib/text';

const MAX_ENTRIES = 32;

function mapOf(
  whyInvalid: (key: string, value: string) => string | undefined,
  text = z.string().trim(),
) {
  return z.record(text.max(4096)).superRefine((map, context) => {
    const entries = Object.entries(map);
    if (entries.length > MAX_ENTRIES)
      context.addIssue({
        code: 'custom',
        message: `Must have at most ${MAX_ENTRIES} entries.`,
      });
    for (const [key, value] of entries.slice(0, MAX_ENTRIES)) {
      const why = KEY_PATTERN.test(key)
        ? whyInvalid(key, value)
        : 'it is not a valid key. Use a name such as example.com/team';
      if (why)
        context.addIssue({
          code: 'custom',
          message: `${cleanText(key, 100)} is refused, because ${why}.`,
        });
    }
  });
}

const toleration = z
  .object({
    key: z
      .string()
      .trim()
      .regex(KEY_PATTERN, 'Must be the key of a taint.')
      .optional(),
    operator: z.enum(['Equal', 'Exists']).optional(),
    value: z
      .string()
      .trim()
      .regex(VALUE_PATTERN, 'Must be the value of a taint.')
      // The API server omits an empty value.
      .transform(it => it || undefined)
      .optional(),
    effect: z.enum(['NoSchedule', 'PreferNoSchedule', 'NoExecute']).optional(),
    tolerationSeconds: z.number().int().min(0).optional(),
  })
  .strict()
  .refine(
    ({ key, operator, value }) => (operator === 'Exists' ? !value : key),
    'Give a key and a value, or the operator Exists without a value.',
  );

/** The fields of `PodOptions`. */
export const podFields = {
  labels: mapOf((key, value) => whyInvalidEntry('labels', key, value))
    .describe('Labels of all objects, pods and PVCs')
    .optional(),
  podAnnotations: mapOf(
    key =>
      key.startsWith('stateful-apps.io/')
        ? 'it is reserved for this plugin. Remove it'
        : undefined,
    // Spaces and line breaks can be part of an annotation.
    z.string(),
  )
    .describe('Annotations of the pods')
    .optional(),
  nodeSelector: mapOf((_, value) =>
    VALUE_PATTERN.test(value) ? undefined : 'its value is not that of a label',
  )
    .describe('Labels that the nodes of the pods must have')
    .optional(),
  tolerations: z
    .array(toleration)
    .max(MAX_ENTRIES)
    .describe('Taints that the pods tolerate')
    .optional(),
  priorityClassName: z
    .string()
    .trim()
    .toLowerCase()
    .max(253)
    .regex(
      /^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$/,
      'Must be the name of a PriorityClass.',
    )
    .describe('PriorityClass of the pods')
    .optional(),
};

const duration = z
  .string()
  .trim()
  .regex(/^(\d{1,6}(ms|s|m|h)){1,3}$/, 'Must be a duration, such as 1m.');
const connections = z.number().int().min(100).max(1_000_000);

const section = <T extends z.ZodRawShape>(shape: T) =>
  z
    .object(shape)
    .partial()
    .strict(`Only these keys are supported: ${Object.keys(shape).join(', ')}.`);

/** No key is a command, an address, a path or a secret, and no value is free text. */
const extraConfig = section({
  log_level: z
    .string()
    .trim()
    .toLowerCase()
    .regex(/^(debug|info|warn|error)$/, 'Must be debug, info, warn or error.')
    .describe('How much Consul logs'),
  disable_update_check: z
    .boolean()
    .describe('Stops the check for new releases'),
  telemetry: section({
    prometheus_retention_time: duration.describe(
      'Enables Prometheus metrics, and keeps them this long',
    ),
    disable_hostname: z.boolean().describe('Omits the hostname from gauges'),
  }),
  performance: section({
    raft_multiplier: z
      .number()
      .int()
      .min(1)
      .max(10)
      .describe('Scales the timeouts of Raft'),
  }),
  limits: section({
    http_max_conns_per_client: connections.describe(
      'HTTP connections per client address',
    ),
    rpc_max_conns_per_client: connections.describe(
      'RPC connections per client address',
    ),
  }),
  dns_config: section({
    allow_stale: z.boolean().describe('Lets followers answer DNS queries'),
    only_passing: z
      .boolean()
      .describe('Omits services with a warning from DNS'),
    node_ttl: duration.describe('TTL of DNS answers about nodes'),
  }),
});

export const agentFields = {
  datacenter: z
    .string()
    .trim()
    .toLowerCase()
    .regex(
      /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/,
      'Use letters, digits and dashes, such as eu1.',
    )
    .describe("Consul's datacenter, which cannot change later. Default: dc1")
    .optional(),
  extraConfig: extraConfig
    .describe('Further settings of Consul, as in its configuration file')
    .optional(),
};
