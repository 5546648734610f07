import { Problem } from '../lib/Problem.mjs';
import { findPracticeCluster } from './findPracticeCluster.mjs';
import { parseFailure } from './parseFailure.mjs';

/** Injects or reverts a failure in the running practice cluster. */
export async function makeFail(args) {
  const { port, requests } = parseFailure(args);
  const { url, adminToken } = await findPracticeCluster(port);
  const authorization = `Bearer ${adminToken}`;
  for (const { said, method, path, body, isDone, refusal } of requests) {
    const response = await fetch(url + path, {
      method,
      headers: {
        authorization,
        'content-type':
          method === 'PATCH'
            ? 'application/merge-patch+json'
            : 'application/json',
      },
      body: JSON.stringify(body),
    });
    const answer = await response.json();
    if (!response.ok) throw new Problem(`${answer.message}.`);
    // The response repeats the request. Only a later read shows what the cluster made of it.
    const result =
      isDone &&
      (await (await fetch(url + path, { headers: { authorization } })).json());
    if (result && !isDone(result)) {
      const known = Object.keys(result.data).join(', ');
      throw new Problem(
        refusal ?? `The cluster has no such node. Valid names: ${known}.`,
      );
    }
    process.stdout.write(`${said}\n`);
  }
}
