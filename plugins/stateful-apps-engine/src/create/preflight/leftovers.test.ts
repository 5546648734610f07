import { buildApp, parseConsulInput } from '../../common';
import {
  existingObjects,
  preflightFacts,
} from '../__testUtils__/preflightFacts';
import { leftoverFindings } from './leftovers';

const request = (servers: number) =>
  parseConsulInput({
    cluster: 'one',
    namespace: 'course',
    name: 'web',
    servers,
    persistence: { type: 'claim', size: '1Gi' },
  });

describe('scaling up an app', () => {
  const findings = (servers: number, labels: Record<string, string>) =>
    leftoverFindings(
      preflightFacts(request(servers), {
        objects: existingObjects(request(3)),
        claims: { known: true, items: [{ name: 'data-web-4', labels }] },
      }),
    );

  it('refuses to mount a PVC that was not created for it', () => {
    expect(findings(5, {})).toEqual([
      expect.objectContaining({
        level: 'refusal',
        sentence: expect.stringContaining('data-web-4'),
      }),
    ]);
    expect(findings(3, {})).toEqual([]);
    const { labels } = buildApp(request(3)).objects[0].metadata;
    expect(findings(5, labels!)).toEqual([]);
  });
});
