/** Precedes a token's subject where a user's entity reference would stand. */
export const SERVICE_PREFIX = 'service:';
