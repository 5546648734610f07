/**
 * Headers for the impersonated groups, UID and extras of a kubeconfig user.
 * client-node sends only the user name. As in kubectl, they are ignored without
 * that name.
 */
export function impersonationHeaders(user) {
  if (!user?.as) return {};
  const headers = {};
  if (user['as-uid']) headers['Impersonate-Uid'] = user['as-uid'];
  // Each value of a list gets a header of its own.
  if (user['as-groups']) headers['Impersonate-Group'] = user['as-groups'];
  for (const [key, values] of Object.entries(user['as-user-extra'] ?? {})) {
    headers[`Impersonate-Extra-${encodeURIComponent(key)}`] = values;
  }
  return headers;
}
