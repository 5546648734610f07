/** What a process writes: text or binary data. */
export type Output = string | Uint8Array;
