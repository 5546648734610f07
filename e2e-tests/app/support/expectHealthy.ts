import { expect } from '@playwright/test';
import { AppBoard } from './AppBoard';

/**
 * Waits until all three replicas of an app are healthy. The timeout applies to
 * each replica.
 */
export async function expectHealthy(
  board: AppBoard,
  limit: { timeout: number },
): Promise<void> {
  for (const ordinal of [0, 1, 2]) {
    const identity = board.identities().nth(ordinal);
    await expect(identity).toContainText('Healthy', limit);
  }
}
