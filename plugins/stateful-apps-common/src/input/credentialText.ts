/** A token as it was meant. Messages never contain the value. */
export interface CredentialText {
  /** Absent if the value cannot be used. */
  text?: string;
  /** What is unusual about the value and the fix, as the end of a sentence about its setting. */
  mistake?: string;
}

const JWT = /^eyJ[\w-]+\.[\w-]+\.[\w-]+$/;
const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

/** Removes line breaks, also those that were typed as `\n`, and spaces. */
const unwrap = (text: string): string => text.replace(/\s|\\[nr]/g, '');

const unquote = (text: string): string =>
  /^(["']).*\1$/s.test(text) ? text.slice(1, -1).trim() : text;

function fromBase64(text: string): string {
  try {
    return atob(unwrap(text));
  } catch {
    return '';
  }
}

/**
 * Reads a token in the forms that result from copying it. A refusal would stop
 * the watch of a cluster, and with it the backups, so they only get a warning.
 *
 * @internal
 */
export function parseToken(key: string, value: string): CredentialText {
  const typed = value.trim();
  const token = unquote(typed).replace(/^(authorization:\s*)?bearer\s+/i, '');
  const text =
    [unwrap(token), fromBase64(token).trim()].find(it => JWT.test(it)) ??
    (UUID.test(unwrap(token)) ? unwrap(token) : token);
  // Consul accepts any text as a token, and Kubernetes one word.
  if (!(key === 'token' ? /^[ -~]+$/ : /^[\w.~+/=:-]+$/).test(text)) {
    return {
      mistake:
        'contains a line break or another character that no token has. Set only the token, on one line, in UTF-8.',
    };
  }
  if (text === typed) return { text };
  const mistake =
    'has "Bearer", quotes or line breaks, or is base64-encoded. This plugin corrects that; set only the token itself.';
  return { text, mistake };
}

/** Whether a config key holds a token, a certificate or a private key. */
export const isCredentialKey = (key: string): boolean =>
  /^(ca|cert|key|token|\w+Token)$/.test(key);

/** Whether a setting that names a file has the file's content instead. @internal */
export function isCredentialContent(value: string): boolean {
  const text = value.trim();
  return (
    UUID.test(text) ||
    /^(bearer\s|eyJ[\w-]+\.|ZXlK|LS0tLS1|MII\S{100})|-----BEGIN/i.test(text)
  );
}
