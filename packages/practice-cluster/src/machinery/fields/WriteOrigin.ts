/** The manager, subresource and time of a write. */
export interface WriteOrigin {
  /** Plural name of the resource. */
  resource: string;
  manager: string;
  subresource?: string;
  /** The time of the write, RFC 3339. */
  time: string;
}
