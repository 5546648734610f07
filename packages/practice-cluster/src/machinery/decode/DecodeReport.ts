/** Problems that decoding tolerates but strict validation refuses. */
export interface DecodeReport {
  /** Paths that the text names twice. */
  duplicates: ReadonlySet<string>;
  /** `unknown field "spec.foo"`, `duplicate field "spec.replicas"`; filled by decoding. */
  problems: string[];
}
