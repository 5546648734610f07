import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { GRANTS, permissionsOf, SetupGrantName } from './grants';

const FOLDER = resolve(__dirname, '../../../../docs/rbac');

function documented() {
  return readdirSync(FOLDER).flatMap(file =>
    parseAllDocuments(readFileSync(resolve(FOLDER, file), 'utf8'))
      .map(document => document.toJS())
      .flatMap(({ kind, metadata, rules = [] }) =>
        rules.flatMap(({ apiGroups, resources, verbs }) =>
          apiGroups.flatMap(group =>
            resources.flatMap(resource =>
              verbs.map(verb =>
                [file, kind, metadata.name, verb, group, resource].join(' '),
              ),
            ),
          ),
        ),
      ),
  );
}

describe('the permissions that the setup check reviews', () => {
  it('are exactly those of docs/rbac', () => {
    const reviewed = Object.entries(GRANTS).flatMap(
      ([name, { file, kind, role }]) =>
        permissionsOf(name as SetupGrantName).map(
          ({ verb, group, resource, subresource }) => {
            const path = subresource ? `${resource}/${subresource}` : resource;
            return [file, kind, role, verb, group, path].join(' ');
          },
        ),
    );
    expect(reviewed.sort()).toEqual(documented().sort());
  });
});
