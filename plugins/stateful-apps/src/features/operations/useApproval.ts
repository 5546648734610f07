import { useApi } from '@backstage/core-plugin-api';
import {
  AppView,
  RepairApproval,
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import { typedConsent } from '@stateful-apps/backstage-plugin-common/internal';
import { useContext, useMemo, useRef, useState } from 'react';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { statefulAppsApiRef } from '../../api';
import { ServerClock, useNow } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';
import { missingConsent } from './model/plan';
import { useLostResponse } from './useLostResponse';
import { randomUuid } from './randomUuid';
import { DisplayedPlan } from './usePlan';

/** The state of a plan's approval form. */
export interface ConsentState {
  asks: ReturnType<typeof typedConsent>;
  draft: ConsentDraft;
  setDraft: (draft: ConsentDraft) => void;
  /** The missing input as one sentence, or empty. */
  missing: string;
  isExpired: boolean;
  /** Set once nothing is missing, until the plan expires. */
  given?: RepairApproval & { id: string };
}

/** An approval form that starts the repair. */
export interface Approval extends ConsentState {
  isSending: boolean;
  /** Why the backend did not start the repair. */
  error?: Error;
  /** Replaces `error` while it is unknown whether the repair started. */
  unknown?: string;
  approve: () => void;
}

/** Collects the approval of a plan. */
export function useConsent(
  { ref }: Pick<AppView, 'ref'>,
  request: RepairRequest,
  { plan }: DisplayedPlan,
): ConsentState {
  const t = useText();
  const ahead = useContext(ServerClock);
  const [typed, setDraft] = useState<ConsentDraft>({ name: '', reason: '' });
  const asks = plan ? typedConsent(request, plan) : 'name';
  // Kept apart from what was typed, because the next plan may require typing.
  const draft: ConsentDraft = {
    ...typed,
    ...(asks !== 'name' && { name: ref.name }),
    ...(asks === 'none' && {
      reason: t(
        'schedule' in request
          ? 'repair.schedule.reason'
          : 'repair.snapshot.reason',
      ),
    }),
  };
  const isExpired = useNow(
    now =>
      plan !== undefined &&
      !plan.wait &&
      // Its dialog always has a fresh plan, and may not know the server's clock.
      !('schedule' in request) &&
      Date.parse(plan.expiresAt) <= now + ahead,
  );
  const missing = plan?.wait
    ? t('repair.wait.form')
    : ((plan && missingConsent(plan, ref.name, draft, t)) ?? '');
  // One ID per plan, so that a retry after a lost response starts no second repair.
  const planId = plan?.id;
  const id = useMemo(() => planId && randomUuid(), [planId]);
  const state = { asks, draft: typed, setDraft, missing, isExpired };
  if (!plan || !id || missing || isExpired) return state;
  const given = {
    id,
    request,
    planId: plan.id,
    expiresAt: plan.expiresAt,
    name: draft.name.trim(),
    acceptsLoss: !plan.loss || draft.acceptsLossOf === plan.id,
    ...(plan.loss?.isSurvivorStale && {
      acceptsStaleSurvivor: draft.acceptsStaleOf === plan.id,
    }),
    ...(plan.loss?.isForeignBackup && {
      acceptsForeignBackup: draft.acceptsForeignOf === plan.id,
    }),
    ...(plan.risks && { acceptsRisks: plan.risks.map(({ code }) => code) }),
    reason: draft.reason.trim(),
  };
  return { ...state, given };
}

/** Collects the approval of a plan, and starts the repair. */
export function useApproval(
  view: Pick<AppView, 'ref'>,
  request: RepairRequest,
  displayed: DisplayedPlan,
  onApproved: (run: RepairRun) => void,
): Approval {
  const api = useApi(statefulAppsApiRef);
  const consent = useConsent(view, request, displayed);
  const { given } = consent;
  // A started run changes the plan, and with it the ID of `given`.
  const sentId = useRef('');
  const [{ error, loading }, approve] = useAsyncFn(async () => {
    if (!given) return;
    sentId.current = given.id;
    onApproved(await api.approveRepair(view.ref, given));
  }, [api, view.ref, given, onApproved]);
  const unknown = useLostResponse(error, async () =>
    onApproved(await api.getRepair(view.ref, sentId.current)),
  );
  return { ...consent, isSending: loading, error, unknown, approve };
}

/** The input that the user must give to approve a plan. */
export interface ConsentDraft {
  /**
   * ID of the plan whose data loss is accepted. The acceptance does not carry
   * over to another plan.
   */
  acceptsLossOf?: string;
  /** ID of the plan whose stale surviving server is accepted. */
  acceptsStaleOf?: string;
  /** ID of the plan whose foreign backup is accepted. */
  acceptsForeignOf?: string;
  /** For each risk's code, the ID of the plan for which it is accepted. */
  acceptsRiskOf?: Partial<Record<string, string>>;
  name: string;
  reason: string;
}
