import { readRecording } from '../__testUtils__/readRecording';
import { ANNOTATION_SAME_PAGE, buildApp, parseNginxInput } from '../common';
import { advise } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';
import { matchCause } from '../status/causes/CAUSES';

describe('pages from Git', () => {
  it('may be the same on every replica', () => {
    const inputs = readRecording('git-whole-repository');
    const { verdict, identities } = assessApp(inputs, 1);
    expect(identities.map(({ page }) => page?.sibling)).toEqual([
      'same',
      'same',
    ]);
    expect(verdict.reason).toBe('Healthy');
    expect(advise(inputs).items.map(it => it.reason)).not.toContain('SamePage');

    const html = { source: 'git', repository: 'https://git.example/site' };
    const { objects } = buildApp(
      parseNginxInput({
        cluster: 'one',
        namespace: 'course',
        name: 'web',
        html,
      }),
    );
    const set = objects.find(({ kind }) => kind === 'StatefulSet');
    expect(set?.metadata.annotations?.[ANNOTATION_SAME_PAGE]).toBe('intended');
  });

  it('have a status that says why the clone fails', () => {
    const { verdict } = assessApp(readRecording('git-repository-missing'), 1);
    expect(verdict.sentence).toMatch(
      /The Git repository does not exist, or requires credentials/,
    );
  });

  it.each([
    ["fatal: couldn't find remote ref nope", 'GitRefNotFound'],
    [
      "fatal: could not read Username for 'https://git.example': terminal prompts disabled",
      'GitRepositoryNotFound',
    ],
    [
      "fatal: unable to access 'https://git.example/a/': SSL certificate problem",
      'GitCertificateUntrusted',
    ],
    [
      "fatal: unable to access 'https://git.example/a/': Could not resolve host: git.example",
      'GitHostUnreachable',
    ],
    [
      "fatal: destination path '/www' already exists and is not an empty directory.",
      'GitDestinationNotEmpty',
    ],
    [
      'https://git.example/a has no folder 2 for web-2 at HEAD.',
      'GitFolderMissing',
    ],
    ["sh: can't create /html/.pages: Permission denied", 'PagesDenied'],
    ['cp: write error: No space left on device', 'DiskFull'],
    ['The pages of web-0 could not be copied to its volume.', 'PagesNotCopied'],
  ])('recognize %s', (line, code) => {
    expect(matchCause(line, 'web')).toBe(code);
  });
});
