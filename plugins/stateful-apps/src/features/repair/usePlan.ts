import {
  RepairPlanView,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';

/** The plan that somebody reads while it is made again and again. */
export interface DisplayedPlan {
  /** The newest; valid as long as when this plan was first shown. */
  plan?: RepairPlanView;
  /** Whether it took the place of one that could have been approved. */
  isAnother: boolean;
  /** Takes the newest with a validity of its own. */
  renew(): void;
}

/** Keeps in mind which plan the reader has seen first, and whether another one took its place. */
export function useDisplayedPlan(
  request: RepairRequest,
  newest: RepairPlanView | undefined,
): DisplayedPlan {
  const [first, setFirst] = useState<{
    request: RepairRequest;
    plan: RepairPlanView;
    isAnother: boolean;
  }>();
  const renew = () =>
    newest && setFirst({ request, plan: newest, isAnother: false });
  const before = first?.request === request ? first.plan : undefined;
  if (newest && newest.id !== before?.id) {
    const isAnother = before !== undefined && !before.refusedBy;
    setFirst({ request, plan: newest, isAnother });
  }
  return {
    plan: newest && {
      ...newest,
      expiresAt: (newest.id === before?.id ? before : newest).expiresAt,
    },
    isAnother: first?.isAnother ?? false,
    renew,
  };
}
