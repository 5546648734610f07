import { SetupCheck } from '../common';
import { SetupCredentialFacts } from './facts';

const MAX_SKEW_SECONDS = 30;

/** Compares the backend's clock with the API server's. Empty if no response had a valid `Date` header. */
export function assessClock(credentials: SetupCredentialFacts[]): SetupCheck[] {
  const clocks = credentials
    .flatMap(it => it.clocks ?? [])
    .find(it => Number.isFinite(Date.parse(it.date)));
  if (!clocks) return [];
  // The header has whole seconds, and is from any moment of the request. Only a certain difference counts.
  const theirs = Date.parse(clocks.date) / 1000;
  const ahead = Math.floor(clocks.sentAt / 1000) - theirs;
  const behind = theirs - Math.floor(clocks.receivedAt / 1000);
  const check = { id: 'clock', title: 'Clock' };
  if (Math.max(ahead, behind) <= MAX_SKEW_SECONDS) {
    const message = `The backend's clock is within ${MAX_SKEW_SECONDS} seconds of the API server's.`;
    return [{ ...check, status: 'passed', message }];
  }
  return [
    {
      ...check,
      status: 'warning',
      message:
        ahead > 0
          ? `The backend's clock is ${ahead} seconds ahead of the API server's. Terminating pods can appear stuck, and healthy kubelets silent.`
          : `The backend's clock is ${behind} seconds behind the API server's. Problems can be reported late, and operations take longer.`,
      fix: "Synchronize the clocks of the backend's host and the cluster's hosts, for example with NTP.",
    },
  ];
}
