import { listFirst } from '../../../common';
import { knownCertificate, renewalStep } from '../../consul/certificates';
import { AppCheck } from '../AppCheck';

/**
 * Open connections outlast the certificate, so the cluster works until a server
 * has to reconnect.
 */
export const checkCertificate: AppCheck = {
  modes: ['CertificateExpired'],
  check({ context, consul }) {
    const certificate = consul && knownCertificate(context);
    if (!certificate?.isExpired) return undefined;
    const { servers, expiresAt, evidence } = certificate;
    return {
      state: 'needs-person',
      reason: 'CertificateExpired',
      since: expiresAt,
      sentence: `The TLS certificate of ${listFirst(servers)} expired at ${expiresAt}. New connections that verify it fail, so a restarted server cannot rejoin.`,
      next: renewalStep(context, certificate),
      evidence,
    };
  },
};
