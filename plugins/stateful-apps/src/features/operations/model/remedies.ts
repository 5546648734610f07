import {
  RepairKind,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';

/** The operation that answers a recommendation. */
const REMEDIES = new Map<string, RepairKind>([
  ['VolumeFilling', 'expand-volumes'],
  ['VolumeSizeDrift', 'expand-volumes'],
  ['CertificateExpires', 'renew-certificate'],
  ['CertificateExpired', 'renew-certificate'],
  ['NoPersistence', 'add-storage'],
]);

export function isRemedyFor(reason: string, { repair }: RepairRequest) {
  return REMEDIES.get(reason) === repair;
}
