import {
  RestoreTest,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { formatAppName } from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';
import { callApps } from '../../lib/errors';
import { appRefShape, parseInput } from '../../lib/input';
import { readProgress } from '../../lib/operations/context';
import { defineAction } from '../defineAction';
import { restoreTestExamples } from './examples';
import { backupIdField, runJob, timeoutField } from './steps';

const inputSchema = z
  .object({
    ...appRefShape,
    snapshot: backupIdField.describe(
      "A set of snapshots, a VolumeSnapshot or the ID of a Consul backup. Default: the newest with the app's data",
    ),
    ordinal: z
      .number()
      .int()
      .min(0)
      .optional()
      .describe(
        'The replica whose copy is read. Default: the least tested replica',
      ),
    requireDatabase: z
      .boolean()
      .default(false)
      .describe(
        'Fails if the files were only read, and no database opened them. Default: false',
      ),
    timeoutSeconds: timeoutField('the test', 3_600),
  })
  .strict();

const outputSchema = z.object({
  appId: z.string().describe('cluster/namespace/name'),
  result: z
    .enum(['passed', 'readable'])
    .optional()
    .describe(
      'passed if a database read its data, readable if only the files were read; absent in a dry run, like the other results',
    ),
  reason: z.string().optional().describe('What the test has proven'),
  snapshot: z.string().optional().describe('The copy that was tested'),
  takenAt: z.string().optional().describe('When the copy was taken'),
  ordinal: z
    .number()
    .optional()
    .describe('The replica whose copy was read; absent for Consul'),
  usableSeconds: z
    .number()
    .optional()
    .describe('Seconds from the start until the data was open'),
  counts: z
    .record(z.number())
    .optional()
    .describe('What was read, such as tables, rows, keys or files'),
});

/** @throws Error unless the test proves as much as the step requires. */
function resultOf(
  { state, engine, copy, reason }: RestoreTest,
  requireDatabase: boolean,
): 'passed' | 'readable' {
  if (state === 'failed')
    throw new Error(`The restore test of ${copy} failed. ${reason}`);
  if (state !== 'passed') throw new Error(`${copy} was not tested. ${reason}`);
  if (engine !== 'files') return 'passed';
  if (!requireDatabase) return 'readable';
  throw new Error(
    `The files of ${copy} are readable, but no database opened them. If that is enough, remove \`requireDatabase\`.`,
  );
}

/** `stateful-apps:restore-test`: restores a copy into a scratch pod, and reads its data. */
export const restoreTestAction = defineAction({
  id: 'stateful-apps:restore-test',
  description:
    'Restores a snapshot or a Consul backup into a scratch pod, reads its data, and fails unless the test passes; the app itself is not changed',
  examples: restoreTestExamples,
  target: 'existing',
  run: 'restore test',
  input: inputSchema,
  output: outputSchema,
  async handler(ctx, context) {
    const { apps, credentials, logger, signal } = context;
    const { snapshot, ordinal, requireDatabase, timeoutSeconds, ...ref } =
      parseInput(inputSchema, ctx.input);
    const appId = stringifyAppRef(ref);
    const app = formatAppName(ref);
    await callApps(`${app} could not be read`, () =>
      apps.getApp(ref, { credentials, signal }),
    );
    ctx.output('appId', appId);
    if (ctx.isDryRun) {
      logger.info(
        `Dry run: ${snapshot || 'the newest copy'} of ${app} would be tested.`,
      );
      return;
    }
    const request = { snapshot: snapshot || undefined, ordinal };
    const test = await runJob(
      ref,
      {
        name: `The restore test of ${app}`,
        checkpoint: `restore-test.${appId}.${snapshot ?? ''}.${ordinal ?? ''}`,
        timeoutSeconds,
        start: () => apps.restoreTests.start(ref, request, { credentials }),
        read: (id, reader) =>
          readProgress(reader, it => apps.restoreTests.get(ref, id, it)),
      },
      context,
    );
    const result = resultOf(test, requireDatabase);
    if (result === 'readable') {
      logger.warn(
        `The files of ${test.copy} are readable, but no database opened them. ${test.reason}`,
      );
    } else {
      logger[test.code ? 'warn' : 'info'](
        `The restore test of ${test.copy} passed. ${test.reason}`,
      );
    }
    ctx.output('result', result);
    ctx.output('reason', test.reason);
    ctx.output('snapshot', test.copy);
    ctx.output('takenAt', test.takenAt);
    ctx.output('ordinal', test.ordinal);
    ctx.output('usableSeconds', test.usableSeconds);
    ctx.output('counts', { ...test.counts });
  },
});
