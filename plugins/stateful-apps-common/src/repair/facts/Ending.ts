import { IdentityChange } from '../../model';

/** A pod that is there no more, and when that was seen. @internal */
export type PodTermination = Omit<IdentityChange, 'to'>;
