import { RESOURCES } from '@stateful-apps/backstage-plugin-common/internal';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';

const FILE = join(__dirname, '../../../../docs/rbac/read.yaml');

type Rule = Record<'apiGroups' | 'resources' | 'verbs', string[]>;

describe('docs/rbac/read.yaml', () => {
  const objects = parseAllDocuments(readFileSync(FILE, 'utf8')).map(document =>
    document.toJS(),
  );

  it('grants the read role exactly the watched resources', () => {
    const role = objects.find(
      ({ kind, metadata }) =>
        kind === 'ClusterRole' && metadata.name === 'stateful-apps-read',
    );
    const granted: string[] = role.rules.flatMap((rule: Rule) =>
      rule.resources.map(
        resource => `${rule.verbs} ${rule.apiGroups}/${resource}`,
      ),
    );
    expect(granted.sort()).toEqual(
      Object.keys(RESOURCES)
        // velero.yaml grants these, and only in Velero's namespace.
        .filter(name => RESOURCES[name].group !== 'velero.io')
        .map(name => `list,watch ${RESOURCES[name].group}/${name}`)
        .sort(),
    );
  });

  it('grants no subresource, such as exec, proxy or log', () => {
    const rules: Rule[] = objects.flatMap(object => object.rules ?? []);
    const resources = rules.flatMap(rule => rule.resources);
    expect(resources).toContain('pods');
    expect(resources.filter(resource => /[/*]/.test(resource))).toEqual([]);
  });
});
