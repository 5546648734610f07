/** How a command reaches an agent. */
export interface ClientSettings {
  scheme: 'http' | 'https';
  host: string;
  port: number;
  token: string;
  /**
   * Path of the trusted CAs. Empty means the system CAs, which never include a
   * cluster's CA.
   */
  caFile: string;
  /** Whether to verify the server's certificate. */
  verify: boolean;
}
