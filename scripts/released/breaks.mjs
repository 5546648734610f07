/**
 * What the next release removes on purpose. Empty this list when you record a release.
 *
 * - `removes`: as the failing test prints it.
 * - `step`: words of the upgrade step, in a changeset or in the newest entry of `CHANGELOG.md`.
 *
 * @type {Array<{ step: string, removes: string[] }>}
 */
export const BREAKS = [
  {
    step: 'read `protection.test` instead',
    removes: [
      'export plugin-common RestoreTrial .kind=copy',
      'schema RestoreTrial .kind=copy',
    ],
  },
];
