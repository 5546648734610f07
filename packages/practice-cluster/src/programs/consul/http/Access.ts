/**
 * A request's ACL access: full, anonymous, or none if its token is unknown.
 *
 * @public
 */
export type Access =
  | { kind: 'all' }
  | { kind: 'anonymous' }
  | { kind: 'refused'; why: string };
