/** What a process writes: text or binary data. @public */
export type Output = string | Uint8Array;
