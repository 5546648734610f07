/** What is known of something that is or is not so. @internal */
export type Tristate = 'yes' | 'no' | 'unknown';
