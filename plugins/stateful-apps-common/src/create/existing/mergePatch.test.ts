import { mergePatch } from './mergePatch';

describe('mergePatch', () => {
  it('keeps other labels, and reads values as YAML and forms give them', () => {
    expect(
      mergePatch(
        { labels: { team: 'a', old: 'b' }, backupSchedule: '1h' },
        {
          labels: { source: 4711, old: null },
          nodeSelector: { worker: '' },
          servers: '5',
          backupSchedule: '',
        },
      ),
    ).toEqual({
      labels: { team: 'a', source: '4711' },
      nodeSelector: { worker: '' },
      servers: 5,
    });
  });
});
