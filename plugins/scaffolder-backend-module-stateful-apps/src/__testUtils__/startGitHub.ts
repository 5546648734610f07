import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

/** The part of GitHub's API that opens a pull request, on loopback. It keeps each request's files by path. */
export async function startGitHub() {
  const blobs = [];
  const pulls = [];
  let files;
  const answers = {
    blobs: ({ content, encoding }) => ({
      sha: String(blobs.push(Buffer.from(content, encoding).toString()) - 1),
    }),
    trees: ({ tree }) => {
      files = Object.fromEntries(
        tree.map(it => [it.path, it.content ?? blobs[it.sha]]),
      );
      return { sha: 'tree' };
    },
    commits: body =>
      body
        ? { sha: 'new' }
        : [{ sha: 'old', commit: { tree: { sha: 'base' } } }],
    graphql: () => ({ data: { repository: { ref: null } } }),
    pulls: (body, url) => ({
      number: pulls.push({ ...body, url, files }),
      html_url: 'https://example.com/pull/1',
      base: { ref: 'main' },
    }),
  };
  const server = createServer(async (request, response) => {
    const body = JSON.parse((await text(request)) || 'null');
    const answer = answers[request.url.split('?')[0].split('/').at(-1)];
    response.setHeader('content-type', 'application/json');
    response.end(
      JSON.stringify(
        answer?.(body, request.url) ?? {
          default_branch: 'main',
          permissions: { push: true },
        },
      ),
    );
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    pulls,
    url: `http://127.0.0.1:${server.address().port}`,
    stop: () => server.close(),
  };
}
