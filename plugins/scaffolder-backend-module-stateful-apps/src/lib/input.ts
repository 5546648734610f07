import { InputError } from '@backstage/errors';
import {
  convertInput,
  didYouMean,
  REPAIR_RISKS,
} from '@stateful-apps/backstage-plugin-common/internal';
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

/** The fields that identify an existing app. */
export const appRefShape = {
  cluster: z
    .string()
    .trim()
    .min(1)
    .max(253)
    .describe(
      "The cluster's name in the Kubernetes plugin, for example practice",
    ),
  namespace: dnsLabel('is not a valid namespace name').describe(
    'Namespace of the app, for example course',
  ),
  name: dnsLabel('is not a valid app name').describe(
    "Name of the app's StatefulSet, for example consul",
  ),
};

/** The field for the reason of a repair. */
export const reasonShape = {
  reason: z
    .string()
    .trim()
    .min(1, 'must not be empty')
    .max(500)
    .regex(/^\P{Cc}*$/u, 'must be one line of text')
    .describe(
      'The reason for the operation, shown in the report and the audit log',
    ),
};

/** The field that accepts risks. Read it with `riskCodesOf`. */
export const risksShape = {
  acceptsRisks: z
    .array(z.string().trim().max(512))
    .max(32)
    .optional()
    .describe(
      "The codes of the plan's risks that the template accepts, such as FieldManaged. It cannot accept a loss of data, the loss of a majority, or an outage that a PDB forbids. Default: none",
    ),
};

/** @throws InputError if no risk has one of these codes, in any case. */
export function riskCodesOf(given: string[] | undefined): string[] | undefined {
  const codes = Object.keys(REPAIR_RISKS);
  return given?.map(text => {
    const code = codes.find(it => it.toLowerCase() === text.toLowerCase());
    if (code) return code;
    throw new InputError(
      `The input is not valid. acceptsRisks: must list some of ${codes.join(', ')}.${didYouMean(text, codes)}`,
    );
  });
}

/** The inputs that split a repair or a restore into two steps, so that the task's page shows its phase. */
export const phaseShape = {
  follow: z
    .boolean()
    .default(true)
    .describe(
      'With false, the step ends once the plan is approved, and outputs repairId for a later step. Default: true',
    ),
  repairId: z
    .string()
    .trim()
    .max(100)
    .optional()
    .describe(
      'Follows this run, from an earlier step with follow: false and otherwise the same inputs',
    ),
};

/** The output `changed`, of every action that can change its app. */
export const changedField = z
  .boolean()
  .describe(
    'False if there was nothing to change, or if the run had ended before a Retry',
  );

/**
 * Validates an action's input with its zod schema. The scaffolder checks only
 * the derived JSON schema, which cannot express every rule, such as an odd
 * number or dependent fields.
 *
 * @throws InputError that names every invalid field.
 */
export function parseInput<TSchema extends z.ZodTypeAny>(
  schema: TSchema,
  input: unknown,
): z.output<TSchema> {
  const parsed = schema.safeParse(convertInput(input, schema));
  if (parsed.success) return parsed.data;
  const problems = parsed.error.issues.map(
    ({ path, message }) => `${path.join('.') || 'input'}: ${message}`,
  );
  throw new InputError(`The input is not valid. ${problems.join('; ')}`);
}
