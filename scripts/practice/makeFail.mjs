import { Problem } from '../lib/Problem.mjs';
import { findPracticeCluster } from './findPracticeCluster.mjs';
import { parseFailure } from './parseFailure.mjs';

/** Injects or reverts a failure in the running practice cluster. */
export async function makeFail(args) {
  const { port, requests } = parseFailure(args);
  const { url, adminToken } = await findPracticeCluster(port);
  for (const { said, method, path, body, isDone, refusal } of requests) {
    const response = await fetch(url + path, {
      method,
      headers: {
        authorization: `Bearer ${adminToken}`,
        'content-type':
          method === 'PATCH'
            ? 'application/merge-patch+json'
            : 'application/json',
      },
      body: JSON.stringify(body),
    });
    const answer = await response.json();
    if (!response.ok) throw new Problem(`${answer.message}.`);
    if (isDone && !isDone(answer)) {
      const known = Object.keys(answer.data).join(', ');
      throw new Problem(
        refusal ?? `The cluster has no such node. Valid names: ${known}.`,
      );
    }
    process.stdout.write(`${said}\n`);
  }
}
