import {
  AppSummary,
  PROTECTION_STATES,
} from '@stateful-apps/backstage-plugin-common';
import {
  restoreTestStateOf,
  shownStatus,
} from '@stateful-apps/backstage-plugin-common/internal';
import type { z as Zod } from 'zod/v3';

/** The inputs that name one app. */
export function appRefShape(z: typeof Zod) {
  return {
    cluster: z
      .string()
      .min(1)
      .max(253)
      .describe('Name of the Kubernetes cluster in Backstage'),
    namespace: z
      .string()
      .min(1)
      .max(63)
      .describe('Namespace of the StatefulSet'),
    name: z.string().min(1).max(253).describe('Name of the StatefulSet'),
  };
}

/** The outputs of `shownOf`. */
export function shownShape(z: typeof Zod) {
  return {
    status: z
      .string()
      .describe(
        'The status that the pages show, to tell users: the state, or in place of healthy: pods-ready if the app itself is not queried, stopped or filling-up',
      ),
    protection: z
      .object({
        state: z
          .string()
          .describe(
            `One of ${PROTECTION_STATES.join(', ')}. local: the copies do not survive a loss that they must`,
          ),
        reason: z.string(),
        newestAt: z
          .string()
          .optional()
          .describe('When the newest copy was taken'),
        isStated: z
          .boolean()
          .optional()
          .describe("Only a CronJob's exit code and its owner confirm it"),
      })
      .optional()
      .describe('Whether the data can be brought back'),
    restoreTest: z
      .object({
        state: z
          .string()
          .describe(
            'passed: a database read the copy. readable: only its files were read. failed: it is damaged or lacks the data. not-tested: the last test had no result. never: never tested',
          ),
        reason: z.string().optional(),
        testedAt: z.string().optional(),
      })
      .optional()
      .describe('The last restore test; absent if the app has no data'),
  };
}

/** What the pages show of an app. The output schema strips the other fields. */
export function shownOf(row: AppSummary) {
  const { protection } = row;
  const state = restoreTestStateOf(protection);
  return {
    status: shownStatus(row),
    protection,
    restoreTest: state && { ...protection?.test, state },
  };
}

export const READ_ONLY_ATTRIBUTES = {
  readOnly: true,
  destructive: false,
  idempotent: true,
} as const;
