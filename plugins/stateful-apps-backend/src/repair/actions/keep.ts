import { RepairBackup } from '@stateful-apps/backstage-plugin-common';
import {
  RepairTarget,
  ServerContent,
} from '@stateful-apps/backstage-plugin-node';
import { checkArchive } from '../backup/checkArchive';
import { ActionContext } from './ActionContext';

/**
 * Saves what a server sends, and verifies it by reading it back. Only a verified
 * copy is listed and replaces an earlier one.
 *
 * @throws Error if the copy cannot be read back or is not what was expected.
 */
export async function saveVerified(
  { gateway, backups, hold, signal, note }: ActionContext,
  from: { target: RepairTarget; content: ServerContent },
  as: { name: string; expected: Parameters<typeof checkArchive>[1] },
): Promise<RepairBackup> {
  const { name, expected } = as;
  const bytes = gateway.save(from.target, from.content, { signal });
  const saved = await backups.save(hold, name, bytes, async stored => {
    try {
      await checkArchive(stored, expected);
    } catch (cause) {
      throw new Error(
        `${name} failed verification and was discarded. ${
          (cause as Error).message
        }`,
        { cause },
      );
    }
  });
  const size = Math.ceil(saved.bytes / 1024);
  await note(
    `Saved and read back: ${name}, ${size} KiB, SHA-256 ${saved.sha256}.`,
  );
  return saved;
}
