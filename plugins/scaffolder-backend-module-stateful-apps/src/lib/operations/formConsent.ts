import {
  AppRef,
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  CONSENT_SECRET,
  FormConsent,
} from '@stateful-apps/backstage-plugin-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod/v3';
import {
  explainError,
  isSignInExpired,
  isTransient,
  statusOf,
} from '../errors';
import { runOnce } from '../runOnce';
import { TaskContext } from './context';
import { sendApproval } from './sendApproval';

/** It has no defaults and no transforms, because the approval is sent unchanged. */
const consentSchema = z
  .object({
    app: z.record(z.string()),
    approval: z
      .object({
        id: z.string().uuid(),
        request: z.record(z.unknown()),
        planId: z.string(),
        expiresAt: z.string(),
        name: z.string(),
        acceptsLoss: z.boolean(),
        acceptsStaleSurvivor: z.boolean().optional(),
        acceptsForeignBackup: z.boolean().optional(),
        acceptsRisks: z.array(z.string()).optional(),
        reason: z.string(),
      })
      .strict(),
  })
  .strict();

/** Drops the parsers' errors, because they quote their input. */
function parseConsent(text: string): FormConsent | undefined {
  try {
    const consent = JSON.parse(text);
    consentSchema.parse(consent);
    return consent;
  } catch {
    return undefined;
  }
}

/** What became of a consent. It is empty if there is none to send. */
interface ConsentResult {
  run?: RepairRun;
  /** Why the consent started nothing. */
  problem?: string;
  /** Set if the task must not wait for another approval instead. */
  isRefused?: boolean;
}

function explain(error: unknown): ConsentResult {
  const why = explainError(error);
  if (isTransient(error))
    return {
      problem: `The backend did not confirm the form's consent: ${why}`,
    };
  const problem = `The form's consent was not accepted: ${why}`;
  // Another user may approve what this one may not.
  if (statusOf(error) === 403) return { problem };
  return {
    problem: `${
      isSignInExpired(error)
        ? 'Your sign-in expired before the task sent your consent.'
        : problem
    } Select Start over to consent to a new plan.`,
    isRefused: true,
  };
}

/** Sends the approval that the user gave in the form, once per task, if it is for exactly this app and request. */
export async function sendFormConsent(
  ref: AppRef,
  request: RepairRequest,
  context: TaskContext,
): Promise<ConsentResult> {
  const { ctx, signal } = context;
  const text = ctx.secrets?.[CONSENT_SECRET];
  if (!text || ctx.isDryRun) return {};
  const consent = parseConsent(text);
  if (
    !consent ||
    !isDeepStrictEqual([consent.app, consent.approval.request], [ref, request])
  ) {
    const why = consent ? 'for another app or operation' : 'malformed';
    return { problem: `The form's consent is ${why}, so it is not used.` };
  }
  let result: ConsentResult = {};
  await runOnce(ctx, 'consent', async () => {
    try {
      result = { run: await sendApproval(ref, consent.approval, context) };
    } catch (error) {
      signal?.throwIfAborted();
      result = explain((error as Error).cause);
    }
    return true;
  });
  return result;
}
