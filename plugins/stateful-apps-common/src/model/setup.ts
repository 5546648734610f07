/**
 * The result of one setup check.
 *
 * - `passed`: tested, and it works.
 * - `warning`: tested, and it works with a limit or a risk.
 * - `failed`: tested, and it does not work.
 * - `not-tested`: it applies, but could not be tested, so the result is unknown.
 * - `skipped`: it does not apply to this configuration.
 *
 * @public
 */
export type SetupStatus =
  'passed' | 'warning' | 'failed' | 'not-tested' | 'skipped';

/** One check of the installation. @public */
export interface SetupCheck {
  /** Unique within its list, such as `database` or `repair-rbac`. */
  id: string;
  title: string;
  status: SetupStatus;
  /** What was found. An error from the gateway or the store includes its fix. */
  message: string;
  fix?: string;
  /** Shell commands for the fix, to run in order against the check's cluster. */
  commands?: string[];
}

/** The checks of one cluster. @public */
export interface ClusterSetupView {
  name: string;
  checks: SetupCheck[];
}

/** The result of one run of the setup check. @public */
export interface SetupView {
  /** When the run started, ISO 8601. */
  asOf: string;
  /** The worst status of all checks: `failed`, `not-tested`, `warning` or `passed`. */
  status: SetupStatus;
  /** The checks that belong to no cluster. */
  checks: SetupCheck[];
  /** Worst first. */
  clusters: ClusterSetupView[];
}

/** One Consul token, and what Consul says about it. @internal */
export interface SetupConsulToken {
  setting: 'token' | 'repairToken' | 'snapshotToken';
  /** The ACL permissions that it lacks. */
  missing?: string[];
  /** Consul's answer, if it does not accept the token. */
  refusal?: string;
  expiresAt?: string;
}

/** The Consul tokens that the gateway has for one server. @internal */
export interface SetupConsulTokens {
  tokens: SetupConsulToken[];
  /** Why the app's Secret cannot be read. */
  problem?: string;
  /** Whether the token from the app's Secret goes to a server without TLS. */
  isUnverified?: boolean;
}
