import { asSentence, listFirst, RENEWAL_MS } from '../../common';
import { findCertificate, renewalStep } from '../../status/consul/certificates';
import { AdviceCheck } from '../AdviceCheck';

/**
 * A server certificate in its last 30 days.
 * Source: https://developer.hashicorp.com/consul/docs/agent/config#reloadable-configuration
 */
export const certificateExpires: AdviceCheck = {
  reason: 'CertificateExpires',
  check({ context, consul }) {
    const certificate = consul && findCertificate(context);
    if (!certificate) return undefined;
    if ('error' in certificate) {
      return {
        notChecked: `The server certificate cannot be read: ${asSentence(certificate.error)}`,
      };
    }
    const { expiresAt, isExpired, servers, evidence } = certificate;
    if (Date.parse(expiresAt) - context.now > RENEWAL_MS) return undefined;
    const { sentence, command } = renewalStep(context, certificate);
    return {
      severity: 'high',
      sentence: `The TLS certificate of ${listFirst(servers)} ${isExpired ? 'expired' : 'expires'} at ${expiresAt}.`,
      risk: 'After expiry, servers and clients that verify it cannot connect. A restarted server cannot rejoin, and an election can fail.',
      remedy: sentence,
      evidence,
      commands: [command!],
    };
  },
};
