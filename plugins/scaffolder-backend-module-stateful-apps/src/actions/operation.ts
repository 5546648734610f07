import { InputError } from '@backstage/errors';
import { TemplateExample } from '@backstage/plugin-scaffolder-node';
import {
  RepairRequest,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  convertSettings,
  describeParameter,
  didYouMean,
  findOperation,
  normalizeQuantity,
  OPERATION_PARAMETERS,
  OperationParameter,
  OPERATIONS,
  ParameterDefinition,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';
import {
  appRefShape,
  changedField,
  parseInput,
  reasonShape,
  riskCodesOf,
  risksShape,
} from '../lib/input';
import { reportRun, summarize, summaryShape } from '../lib/operations/result';
import { runLossless } from '../lib/operations/runLossless';
import { defineAction } from './defineAction';
import { createExample } from './createExample';

const APP = { cluster: 'practice', namespace: 'course' };

export const operationExamples: TemplateExample[] = [
  createExample('Expand the volumes of all replicas', {
    action: 'stateful-apps:operation',
    id: 'expand',
    name: 'Expand the volumes',
    input: {
      ...APP,
      name: 'web',
      operation: 'expand-volumes',
      size: '2Gi',
      reason: 'The volumes are almost full',
    },
  }),
  createExample('Add a replica', {
    action: 'stateful-apps:operation',
    id: 'scale',
    name: 'Scale to three replicas',
    input: {
      ...APP,
      name: 'web',
      operation: 'scale',
      replicas: 3,
      reason: 'Traffic has grown',
    },
  }),
];

const count = z.number().int().min(0).max(2_147_483_647);
const text = z.string().trim().max(512);

const TYPES: Partial<Record<ParameterDefinition['type'], z.ZodType>> = {
  count,
  size: text.transform(normalizeQuantity),
  settings: z.record(z.string(), z.any()).transform(convertSettings),
};

/** The input `name` is the app's, so the name of a snapshot set is `snapshotName`. */
const { name: snapshotName, ...parameters } = Object.fromEntries(
  Object.entries(OPERATION_PARAMETERS).map(([name, { type }]) => [
    name,
    (TYPES[type] ?? text)
      .describe(describeParameter(name as OperationParameter))
      .optional(),
  ]),
) as Record<OperationParameter, z.ZodOptional<z.ZodType>>;

const NAMES = Object.keys(OPERATIONS);

const inputSchema = z
  .object({
    ...appRefShape,
    // Not an enum: the scaffolder would apply it before the value is normalized.
    operation: text.toLowerCase().describe(`One of ${NAMES.join(', ')}`),
    ...parameters,
    snapshotName,
    ...risksShape,
    overwritePages: z
      .boolean()
      .optional()
      .describe(
        "For update: accepts that nginx's pages, and edits to them, are overwritten. Default: false",
      ),
    ...reasonShape,
  })
  .strict();

const outputSchema = z.object({
  changed: changedField.optional(),
  snapshotName: z
    .string()
    .optional()
    .describe('For snapshot-volumes: the name of the set'),
  appId: z.string().describe('cluster/namespace/name'),
  repairId: z
    .string()
    .optional()
    .describe("ID of the operation on the app's tab; absent in a dry run"),
  ...summaryShape,
  report: z.string().describe('What was done, in Markdown'),
});

/** @throws InputError that names an unknown operation, or a missing or surplus parameter. */
function requestOf(
  repair: string,
  values: Partial<Record<OperationParameter, unknown>>,
): RepairRequest {
  const invalid = (why: string) =>
    new InputError(`The input is not valid. ${why}`);
  const operation = findOperation(repair);
  if (!operation) {
    const hint = didYouMean(repair, NAMES);
    throw invalid(`operation: must be one of ${NAMES.join(', ')}.${hint}`);
  }
  const { parameters: own = {} } = operation;
  const given = Object.entries(values).filter(([, it]) => it !== undefined);
  const names = given.map(([name]) => name);
  for (const [name, presence] of Object.entries(own))
    if (presence === 'required' && !names.includes(name))
      throw invalid(`${name}: is required for ${repair}`);
  const surplus = names.find(name => !(name in own));
  if (surplus) {
    const input = surplus === 'name' ? 'snapshotName' : surplus;
    throw invalid(`${input}: does not apply to ${repair}`);
  }
  return { repair, ...Object.fromEntries(given) } as RepairRequest;
}

/** `stateful-apps:operation`: runs a maintenance operation, unless it has a loss that no input names. */
export const operationAction = defineAction({
  id: 'stateful-apps:operation',
  description:
    "Runs a maintenance operation on a stateful app and waits until it is done. Refused if a precheck fails. A plan that deletes data must be approved on the app's tab instead",
  examples: operationExamples,
  target: 'existing',
  run: 'operation',
  reportsStatus: true,
  refusesBlank: ({ operation }) =>
    findOperation(String(operation).trim().toLowerCase())?.defaultsToAllReplicas
      ? ['ordinal']
      : [],
  input: inputSchema,
  output: outputSchema,
  async handler(ctx, context) {
    const { appUrl, logger } = context;
    const input = parseInput(inputSchema, ctx.input);
    const {
      cluster,
      namespace,
      name,
      operation,
      reason,
      acceptsRisks,
      overwritePages,
      snapshotName: setName,
      ...values
    } = input;
    const ref = { cluster, namespace, name };
    const request = requestOf(operation, { ...values, name: setName });
    const appId = stringifyAppRef(ref);
    const { run, changed, isOld } = await runLossless(
      { ref },
      request,
      reason,
      {
        ...context,
        acceptsRisks: riskCodesOf(acceptsRisks),
        overwritePages,
      },
    );
    if (run?.why && !isOld) logger.info(run.why);
    ctx.output('appId', appId);
    ctx.output('changed', changed);
    ctx.output('repairId', run?.id);
    ctx.output('snapshotName', run?.plan.snapshotName);
    const unchanged = `${ctx.isDryRun ? 'This was a dry run. ' : ''}Nothing was changed.`;
    ctx.output('summary', summarize(ref, run ?? unchanged, appUrl, isOld));
    ctx.output('report', run ? reportRun(run, isOld) : unchanged);
  },
});
