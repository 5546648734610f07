import { PolicyRule } from './PolicyRule';

/** A bearer token, with its user and that user's RBAC rules. */
export interface AccessToken {
  token: string;
  user: string;
  groups: string[];
  rules: PolicyRule[];
}
