import { FixtureName, loadFixture } from '../__fixtures__';
import { nextTimeline } from '../history/nextTimeline';
import { advise } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';
import { explainApp } from './explainApp';

function explain(name: FixtureName): string[] {
  const inputs = loadFixture(name);
  const view = assessApp(inputs, 1);
  const { changes } = nextTimeline(new Map(), inputs, view);
  return explainApp({
    view,
    advice: { ...advise(inputs), asOf: view.asOf },
    timeline: changes.map(({ entry }) => entry),
  }).split('\n');
}

describe('explainApp', () => {
  it('starts with the status and the next step', () => {
    const inputs = loadFixture('consul-quorum-lost-survivor-has-data');
    const { ref, verdict, asOf } = assessApp(inputs, 1);
    const lines = explain('consul-quorum-lost-survivor-has-data');
    expect(lines[0]).toBe(
      `${ref.namespace}/${ref.name} on ${ref.cluster} requires action, as of ${asOf}.`,
    );
    expect(lines[1]).toBe(verdict.sentence);
    expect(lines[2]).toContain(verdict.next?.sentence ?? '');
    const headings = lines.filter(line => /^[A-Z].*:$/.test(line));
    expect(headings.slice(0, 4)).toEqual([
      'Evidence:',
      'Replicas:',
      'Recent events:',
      'Recommendations:',
    ]);
    for (const { object, field, value, at } of verdict.evidence) {
      expect(lines).toContain(`- ${object} ${field}: ${value} (${at})`);
    }
  });

  it('lists what could not be checked', () => {
    const lines = explain('rbac-no-claims');
    const from = lines.indexOf('Not checked:');
    expect(lines.slice(from).join('\n')).toMatch(
      /- persistentvolumeclaims: .*read role/,
    );
  });
});
