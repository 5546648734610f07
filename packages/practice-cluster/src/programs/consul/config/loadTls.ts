import { createPrivateKey, X509Certificate } from 'node:crypto';
import { ContainerFiles } from '../../ContainerFiles';
import { parseCertificates } from '../tls/parseCertificates';
import { TlsSettings } from '../tls/TlsSettings';
import { AgentConfigError } from './AgentConfigError';
import { SettingReader } from './SettingReader';

/**
 * The settings of `tls.<section>`, each laid over that of `tls.defaults`.
 * Throws {@link AgentConfigError} where files are missing or do not fit.
 */
export function loadTls(
  read: SettingReader,
  section: 'internal_rpc' | 'https',
  files: ContainerFiles,
): TlsSettings {
  const text = (name: string) =>
    read.text(`tls.${section}.${name}`) ?? read.text(`tls.defaults.${name}`);
  const flag = (name: string) =>
    read.flag(`tls.${section}.${name}`) ??
    read.flag(`tls.defaults.${name}`) ??
    false;
  const authorities = loadAuthorities(text('ca_file'), files);
  const verifyIncoming = flag('verify_incoming');
  if (verifyIncoming && authorities.length === 0) {
    throw new AgentConfigError(
      'VerifyIncoming set but no CA certificates were provided',
    );
  }
  const keyFile = text('key_file');
  const certificate = loadPair(text('cert_file'), keyFile, files);
  if (verifyIncoming && !certificate) {
    throw new AgentConfigError(
      'VerifyIncoming requires either a Cert and Key pair in the configuration file, or auto_encrypt/auto_config be enabled',
    );
  }
  return {
    authorities,
    certificate,
    privateKey:
      certificate && keyFile !== undefined
        ? files.readText(keyFile)
        : undefined,
    verifyIncoming,
    verifyOutgoing: flag('verify_outgoing'),
    verifyServerHostname:
      section === 'internal_rpc' && flag('verify_server_hostname'),
  };
}

function loadAuthorities(
  path: string | undefined,
  files: ContainerFiles,
): X509Certificate[] {
  if (path === undefined) return [];
  if (files.kind(path) !== 'file') {
    throw new AgentConfigError(
      `Error loading from ${path}: open ${path}: no such file or directory`,
    );
  }
  const found = parseCertificates(files.readText(path));
  if (found.length > 0) return found;
  throw new AgentConfigError(
    `Error loading from ${path}: Error loading CA File: Couldn't parse PEM in: ${path}`,
  );
}

function loadPair(
  certificatePath: string | undefined,
  keyPath: string | undefined,
  files: ContainerFiles,
): X509Certificate | undefined {
  if (certificatePath === undefined || keyPath === undefined) return undefined;
  for (const path of [certificatePath, keyPath]) {
    if (files.kind(path) !== 'file') {
      throw unloadable(`open ${path}: no such file or directory`);
    }
  }
  const [certificate] = parseCertificates(files.readText(certificatePath));
  if (!certificate) {
    throw unloadable('tls: failed to find any PEM data in certificate input');
  }
  let fits: boolean;
  try {
    fits = certificate.checkPrivateKey(
      createPrivateKey(files.readText(keyPath)),
    );
  } catch {
    // An unparsable key gets a different error from a mismatched key.
    throw unloadable('tls: failed to find any PEM data in key input');
  }
  if (!fits) throw unloadable('tls: private key does not match public key');
  return certificate;
}

function unloadable(why: string): AgentConfigError {
  return new AgentConfigError(`Failed to load cert/key pair: ${why}`);
}
