/** Signs in as the guest and returns the user token. */
export async function signIn(baseUrl: string): Promise<string> {
  const response = await fetch(`${baseUrl}/api/auth/guest/refresh`, {
    method: 'POST',
    headers: { 'X-Requested-With': 'XMLHttpRequest' },
  });
  const { backstageIdentity } = (await response.json()) as {
    backstageIdentity?: { token: string };
  };
  if (!backstageIdentity) {
    throw new Error(`The guest cannot sign in: ${response.status}.`);
  }
  return backstageIdentity.token;
}
