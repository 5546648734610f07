export interface Repository {
  branch: string;
  /** The hash of the newest commit. */
  commit: string;
  /** Contents by path. */
  files: ReadonlyMap<string, string>;
}

function page(title: string, sentence: string): string {
  return `<!doctype html>
<html lang="en">
  <head><meta charset="utf-8"><title>${title}</title></head>
  <body><h1>${title}</h1><p>${sentence}</p></body>
</html>
`;
}

/**
 * The repositories that git finds, by URL. The practice cluster has no internet
 * access, so other URLs fail.
 */
export const repositories: ReadonlyMap<string, Repository> = new Map([
  [
    'https://github.com/octocat/Spoon-Knife',
    {
      branch: 'main',
      commit: 'd0dd1f61b33d64e29d8bc1372a94ef6a2fee76a9',
      files: new Map([
        ['README.md', '# Spoon-Knife\n\nA page to clone.\n'],
        ['index.html', page('Spoon-Knife', 'A page that was cloned.')],
      ]),
    },
  ],
  [
    'https://github.com/course/two-sites',
    {
      branch: 'main',
      commit: '602461ec7a9e3251d8bce8df9fc3c78a7772ab41',
      files: new Map([
        ['README.md', '# Two sites\n\nA folder for each of two identities.\n'],
        ['0/index.html', page('First site', 'The pages of identity 0.')],
        ['1/index.html', page('Second site', 'The pages of identity 1.')],
      ]),
    },
  ],
]);
