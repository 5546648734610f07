import { ClaimFacts, listNames, parseQuantity } from '../../common';
import { conditionOf } from '../../status/volumes/explainResize';
import { resizeFailure } from '../planners/volumes/expandVolumes';
import { Condition } from './Condition';

/** The kubelet looks for larger volumes about every 90 s. */
const ONLINE_MS = 2 * 60_000;
/** A PVC still reports its last failure until the driver has tried the new size. */
const RETRY_MS = 60_000;

/** Every PVC of the plan has the requested size. */
export const expandedCondition: Condition = {
  limitMs: 15 * 60_000,
  check({ claims, pods, now }, { plan, steps }) {
    const step = plan.steps.findIndex(
      ({ action }) => action?.type === 'expand-claims',
    );
    const { action } = plan.steps[step];
    if (action?.type !== 'expand-claims') return { isMet: false, sentence: '' };
    const { size } = action;
    const stop = (sentence: string) => ({
      isMet: false,
      isHopeless: true,
      sentence,
    });
    const waiting: ClaimFacts[] = [];
    for (const { claim: name, claimUid } of action.claims) {
      const claim = claims.find(({ uid }) => uid === claimUid);
      if (!claim) return stop(`PVC ${name} was deleted.`);
      if ((claim.actualBytes ?? 0) < parseQuantity(size)!) waiting.push(claim);
    }
    if (waiting.length === 0) {
      return { isMet: true, sentence: `Every volume has at least ${size}.` };
    }

    const requestedAt = Date.parse(steps[step].startedAt ?? now);
    const waitedMs = Date.parse(now) - requestedAt;
    for (const claim of waiting) {
      const failure = resizeFailure(claim);
      if (failure && waitedMs > RETRY_MS) {
        return stop(
          `PVC ${claim.name} cannot grow to ${size}: ${failure} Its data is intact. Expand the volumes again with a smaller size.`,
        );
      }
    }
    const names = waiting.map(({ name }) => name);
    const needsRestart = (claim: ClaimFacts) => {
      const pending = conditionOf(claim, 'FileSystemResizePending');
      const pendingMs = Date.parse(now) - Date.parse(pending?.since ?? now);
      return (
        conditionOf(claim, 'NodeResizeError') !== undefined ||
        Math.min(pendingMs, waitedMs) > ONLINE_MS
      );
    };
    if (waiting.every(needsRestart)) {
      const users = pods
        .filter(pod =>
          pod.volumes.some(it => names.includes(it.claimName ?? '')),
        )
        .map(({ name }) => name)
        .sort();
      const restart =
        users.length > 0
          ? ` Restart ${listNames(users)}, or the whole app.`
          : '';
      return stop(
        `The file system of PVC ${listNames(names)} grows only when a new pod mounts it.${restart}`,
      );
    }
    const error = waiting
      .map(claim => conditionOf(claim, 'ControllerResizeError')?.message)
      .find(Boolean);
    return {
      isMet: false,
      sentence: `Waiting for PVC ${listNames(names)} to grow.${error ? ` The driver reports: “${error}”.` : ''}`,
    };
  },
};

/** Every reserved volume is bound to the PVC that replaced the terminating one. */
export const reboundCondition: Condition = {
  limitMs: 10 * 60_000,
  check({ claims }, { plan }) {
    for (const { action } of plan.steps) {
      if (action?.type !== 'reserve-volume') continue;
      const { claim: name, claimUid, volume } = action;
      const claim = claims.find(it => it.name === name && it.uid !== claimUid);
      if (claim?.volumeName && claim.volumeName !== volume) {
        return {
          isMet: false,
          isHopeless: true,
          sentence: `The new PVC ${name} got another volume, ${claim.volumeName}. The data is on PersistentVolume ${volume}: keep its reclaim policy Retain, and bind a PVC to it.`,
        };
      }
      if (claim?.phase !== 'Bound') {
        return {
          isMet: false,
          sentence: `Waiting for a new PVC ${name} on PersistentVolume ${volume}, which keeps the data.`,
        };
      }
    }
    return { isMet: true, sentence: 'The new PVC is bound to the old volume.' };
  },
};
