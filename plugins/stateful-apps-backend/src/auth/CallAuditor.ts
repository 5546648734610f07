import {
  AuditorService,
  AuthService,
  BackstageCredentials,
} from '@backstage/backend-plugin-api';
import { JsonObject } from '@backstage/types';
import { Request } from 'express';
import { callerOf } from './callers';

/** The outcome of a call that did not throw. */
export interface Outcome {
  meta: JsonObject;
  /** Set if the operation failed nevertheless. */
  error?: Error;
}

/** Audits calls, with their initiator and outcome. */
export class CallAuditor {
  readonly #auditor: AuditorService;
  readonly #auth: AuthService;

  constructor(options: { auditor: AuditorService; auth: AuthService }) {
    this.#auditor = options.auditor;
    this.#auth = options.auth;
  }

  async audit<T>(
    event: {
      eventId: string;
      severityLevel: 'low' | 'medium' | 'high';
    },
    about: JsonObject,
    {
      credentials,
      request,
    }: { credentials: BackstageCredentials; request?: Request },
    run: () => Promise<T>,
    outcome: (result: T) => Outcome = () => ({ meta: {} }),
  ): Promise<T> {
    const initiator = this.#auth.isPrincipal(credentials, 'none')
      ? undefined
      : callerOf(credentials);
    const audited = await this.#auditor.createEvent({
      ...event,
      request,
      meta: { ...about, ...(initiator && { initiator }) },
    });
    let result: T;
    try {
      result = await run();
    } catch (error) {
      await audited.fail({ error: error as Error });
      throw error;
    }
    const { meta, error } = outcome(result);
    await (error ? audited.fail({ meta, error }) : audited.success({ meta }));
    return result;
  }
}
