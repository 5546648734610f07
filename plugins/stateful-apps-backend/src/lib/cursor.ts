import { InputError } from '@backstage/errors';
import { z } from 'zod';
import { storedText } from './schemas';

/** Encodes the position after which the next page starts. */
export function encodeCursor(position: readonly unknown[]): string {
  return Buffer.from(JSON.stringify(position)).toString('base64url');
}

/**
 * Reverses `encodeCursor`.
 *
 * @throws InputError
 */
export function decodeCursor<T>(schema: z.ZodType<T>, cursor: string): T {
  try {
    const text = Buffer.from(cursor, 'base64url').toString('utf8');
    const position: unknown[] = JSON.parse(text);
    storedText.parse(position.join());
    return schema.parse(position);
  } catch {
    throw new InputError(
      'The cursor is not valid for this list. Request the first page again, without a cursor.',
    );
  }
}
