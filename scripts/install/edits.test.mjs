import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  addToBackend,
  addToDockerfile,
  changedLines,
  setEntries,
} from './edits.mjs';

const crlf = text => text.replaceAll('\n', '\r\n');

test('a package.json keeps its indentation, line endings and byte order mark', () => {
  for (const indent of [2, 4, '\t']) {
    for (const form of [String, it => crlf(`${it}\n`), it => `\uFEFF${it}\n`]) {
      const file = deps =>
        form(JSON.stringify({ name: '$&', deps, last: true }, null, indent));
      assert.equal(
        setEntries(file({ a: '1', b: '1' }), 'deps', { b: '2', c: '3' }),
        file({ a: '1', b: '2', c: '3' }),
      );
    }
  }
});

test('a package.json that has the entries is not reformatted', () => {
  const text = '{ "deps": { "a": "1" } }';
  assert.equal(setEntries(text, 'deps', { a: '1' }), text);
});

test('backend lines follow the style of the file', () => {
  const file = added =>
    crlf(`import { createBackend } from "@backstage/backend-defaults"
async function main() {
\tconst server = createBackend()
\t// server.start()

${added}\t// Go
\tawait server.start()
}
`);
  const long = 'x'.repeat(70);
  assert.equal(
    addToBackend(file(''), ['a', long]),
    file(
      `\t// stateful apps plugin\n\tserver.add(import("a"))\n\tserver.add(\n\t\timport("${long}"),\n\t)\n\n`,
    ),
  );
});

test('backend lines go before a start call that is wrapped', () => {
  assert.match(
    addToBackend('const b = createBackend();\nb\n  .start()\n  .catch(f);', [
      'a',
    ]),
    /^b\.add\(import\('a'\)\);\n\nb\n {2}\.start/m,
  );
});

test('a backend without one plain start is not edited', () => {
  const create = 'const backend = createBackend();\n';
  for (const text of [
    create,
    `${create}if (isMain) {\n  backend.start();\n}`,
    `${create}/*\nbackend.start();\n*/`,
    `${create}const other = createBackend();\nbackend.start();`,
  ]) {
    assert.equal(addToBackend(text, ['a']), undefined, text);
  }
});

test('a Dockerfile copies the tarballs in each stage that installs', () => {
  const file = (copy = () => '') =>
    crlf(`# Run yarn install first
FROM node AS all
COPY . .
RUN yarn install

FROM node AS build
COPY yarn.lock ./
${copy('dist-packages')}RUN yarn install --immutable
RUN yarn install

FROM node
COPY --chown=node:node yarn.lock ./
${copy('dist-packages', '--chown=node:node ')}# Install
RUN --mount=type=cache,target=/cache \\
    yarn workspaces focus --all --production
${copy('templates', '--chown=node:node ')}CMD ["node", "packages/backend"]
`);
  const edited = file(
    (folder, owner = '') => `COPY ${owner}${folder} ./${folder}\n\n`,
  );
  assert.equal(addToDockerfile(file()), edited);
  assert.equal(addToDockerfile(edited), edited);
});

test('a Dockerfile with a bare yarn, other templates and a debug stage is complete', () => {
  const file = (copy = () => '') => `FROM node AS build
RUN corepack enable yarn --version
${copy('dist-packages')}RUN yarn --immutable && yarn tsc

FROM node AS prod
COPY --from=build /app/dist-packages ./dist-packages
RUN yarn workspaces focus
COPY examples/templates ./examples/templates
${copy('templates')}CMD ["node"]

FROM prod AS debug
${copy('templates')}CMD ["node", "--inspect"]
`;
  assert.equal(
    addToDockerfile(file()),
    file(folder => `COPY ${folder} ./${folder}\n\n`),
  );
});

test('the preview has only the lines that change', () => {
  assert.deepEqual(
    changedLines('{\n"a": "1",\n"b": "1"\n}', '{\n"a": "2",\n"b": "1",\nc\n}'),
    ['- "a": "1"', '+ "a": "2"', '+ c'],
  );
});
