import { z } from 'zod';

/** Seconds since the epoch, up to the year 9999. */
const time = z.number().min(0).max(253_402_300_799).optional().catch(undefined);

const claimsSchema = z.object({
  sub: z.string().optional().catch(undefined),
  exp: time,
  iat: time,
});

/** The claims of a JWT, unverified; none for any other token. */
export function tokenClaims(token: string): z.infer<typeof claimsSchema> {
  try {
    // Backstage releases differ in their version of jose, so it would be installed twice.
    const payload = Buffer.from(token.split('.')[1], 'base64url');
    return claimsSchema.parse(JSON.parse(payload.toString()));
  } catch {
    return {};
  }
}
