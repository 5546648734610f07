import { AppRef, RepairRequest } from '@stateful-apps/backstage-plugin-common';
import {
  CONSENT_SECRET,
  FormConsent,
} from '@stateful-apps/backstage-plugin-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod/v3';
import { callApps } from '../errors';
import { runOnce } from '../runOnce';
import { pollUntil } from '../wait';
import { TaskContext } from './context';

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

/** The approval's ID makes it safe to send again while the backend restarts. */
const RESEND_MS = 60_000;

/**
 * Sends the approval that the user gave in the form, once per task, if it is
 * for exactly this app and request. Logs why a consent does not count.
 *
 * @returns the ID of the approved run.
 */
export async function sendFormConsent(
  ref: AppRef,
  request: RepairRequest,
  context: TaskContext,
): Promise<string | undefined> {
  const { apps, clock, credentials, ctx, logger, signal } = context;
  const text = ctx.secrets?.[CONSENT_SECRET];
  if (!text || ctx.isDryRun) return undefined;
  const consent = parseConsent(text);
  if (
    !consent ||
    !isDeepStrictEqual([consent.app, consent.approval.request], [ref, request])
  ) {
    const why = consent ? 'for another app or operation' : 'malformed';
    logger.warn(`The form's consent is ${why}, so it is not used.`);
    return undefined;
  }
  let id: string | undefined;
  await runOnce(ctx, 'consent', async () => {
    try {
      const run = await pollUntil(
        () =>
          callApps("The form's consent was not accepted", () =>
            apps.approveRepair(ref, consent.approval, { credentials, signal }),
          ),
        { ...context, intervalMs: 3_000, deadline: clock.now() + RESEND_MS },
      );
      id = run?.id;
    } catch (error) {
      signal?.throwIfAborted();
      logger.warn((error as Error).message);
    }
    return true;
  });
  return id;
}
