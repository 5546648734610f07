import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { PolicyRule } from './PolicyRule';
import { STANDARD_RULES } from './standardRules';

const FOLDER = join(__dirname, '../../../../../docs/rbac');

function documented(file: string): string[] {
  const text = readFileSync(join(FOLDER, file), 'utf8');
  return rights(
    parseAllDocuments(text).flatMap(document => document.toJS().rules ?? []),
  );
}

/** One line for each verb on each resource. */
function rights(rules: PolicyRule[]): string[] {
  const lines = rules.flatMap(({ apiGroups = [], resources = [], verbs }) =>
    apiGroups.flatMap(group =>
      resources.flatMap(resource =>
        verbs.map(verb => `${verb} ${group}/${resource}`),
      ),
    ),
  );
  return [...new Set(lines)].sort();
}

const discovery = new Set(rights(STANDARD_RULES.discovery));
const granted = (rules: PolicyRule[]) =>
  rights(rules).filter(right => !discovery.has(right));

describe('STANDARD_RULES', () => {
  it("let the reading user do what the documented one may, and read what plugin-kubernetes' tab shows besides", () => {
    const own = documented('read.yaml');
    const all = granted(STANDARD_RULES.read);
    expect(all).toEqual(expect.arrayContaining(own));
    expect(all.filter(right => !own.includes(right))).toEqual([
      'get /pods/log',
      'list /configmaps',
      'list /limitranges',
      'list /resourcequotas',
      'list apps/daemonsets',
      'list apps/deployments',
      'list apps/replicasets',
      'list autoscaling/horizontalpodautoscalers',
      'list batch/jobs',
      'list networking.k8s.io/ingresses',
    ]);
  });

  it('let the probing user ask kubelets besides', () => {
    expect(granted(STANDARD_RULES.probe)).toEqual(
      [...documented('probe.yaml'), ...documented('usage.yaml')].sort(),
    );
  });

  it('let the creating user do what the documented one may, in two namespaces', () => {
    const reviews = [...discovery];
    expect(
      [...new Set([...granted(STANDARD_RULES.create), ...reviews])].sort(),
    ).toEqual(
      [
        ...new Set([
          ...documented('create.yaml'),
          ...documented('preflight.yaml'),
          ...reviews,
        ]),
      ].sort(),
    );
    const everywhere = STANDARD_RULES.create.filter(
      ({ namespaces }) => !namespaces,
    );
    expect(granted(everywhere)).toEqual([
      'create /namespaces',
      'patch /namespaces',
    ]);
    for (const { namespaces } of STANDARD_RULES.create) {
      expect(namespaces ?? ['course', 'lab']).toEqual(['course', 'lab']);
    }
  });

  it('let the repairing user do what the documented one may, in the same two', () => {
    const inTwo = STANDARD_RULES.repair.filter(it => it.namespaces);
    const everywhere = STANDARD_RULES.repair.filter(it => !it.namespaces);
    expect(granted(inTwo)).toEqual(documented('repair.yaml'));
    expect(granted(everywhere)).toEqual(documented('volumes.yaml'));
    for (const { namespaces } of inTwo) {
      expect(namespaces).toEqual(['course', 'lab']);
    }
  });

  it('grant the backup user the documented permissions', () => {
    expect(granted(STANDARD_RULES.backup)).toEqual(documented('backup.yaml'));
  });
});
