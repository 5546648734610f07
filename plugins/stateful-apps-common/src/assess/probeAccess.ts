import { ProbeError, ProbeErrorKind } from '../model';

const REFUSALS: ReadonlySet<ProbeErrorKind> = new Set([
  'acl',
  'forbidden',
  'tls',
  'unauthorized',
]);

/** Whether somebody keeps us from asking, rather than the member from answering. @internal */
export function isAccessError({ kind }: ProbeError): boolean {
  return REFUSALS.has(kind);
}
