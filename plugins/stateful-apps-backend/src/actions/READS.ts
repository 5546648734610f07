/** What all of these actions are: they look, and change nothing. */
export const READ_ONLY_ATTRIBUTES = {
  readOnly: true,
  destructive: false,
  idempotent: true,
} as const;
