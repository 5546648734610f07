import { ConfigReader } from '@backstage/config';
import { readCreateSettings } from './settings';

const clusters = [
  { name: 'one', namespaces: ['course', 'lab', 'course'] },
  { name: 'two', namespaces: ['shop'], createNamespaces: true },
];

function read(create: object | undefined, permission?: object) {
  return readCreateSettings(
    new ConfigReader({ permission, statefulApps: { create } } as object),
  );
}

describe('readCreateSettings', () => {
  it('is disabled by default, and names the setting', () => {
    for (const create of [undefined, {}, { enabled: false, clusters }]) {
      const settings = read(create, { enabled: true });
      expect(settings.off).toMatch(/statefulApps\.create\.enabled/);
      expect(settings.clusters.size).toBe(0);
    }
  });

  it('is disabled without the permission framework', () => {
    for (const permission of [undefined, {}, { enabled: false }]) {
      const settings = read({ enabled: true, clusters }, permission);
      expect(settings.off).toMatch(/Set permission\.enabled to true/);
      expect(settings.clusters.size).toBe(0);
    }
  });

  it('is disabled without a cluster', () => {
    const settings = read({ enabled: true }, { enabled: true });
    expect(settings.off).toMatch(/statefulApps\.create\.clusters/);
  });

  it('is limited to the watched clusters and namespaces', () => {
    const create = {
      enabled: true,
      clusters: [{ name: 'one', namespaces: ['team-*', 'lab'] }, clusters[1]],
    };
    const watch = { clusters: [{ name: 'one', namespaces: 'team-a, shop' }] };
    const settings = readCreateSettings(
      new ConfigReader({
        permission: { enabled: true },
        statefulApps: { create, watch },
      }),
    );
    expect([...settings.clusters]).toEqual([
      ['one', { namespaces: ['team-a'], createNamespaces: false }],
    ]);
  });

  it("reads each cluster's namespaces, and creates none by default", () => {
    const settings = read({ enabled: true, clusters }, { enabled: true });
    expect(settings.off).toBeUndefined();
    expect([...settings.clusters]).toEqual([
      ['one', { namespaces: ['course', 'lab'], createNamespaces: false }],
      ['two', { namespaces: ['shop'], createNamespaces: true }],
    ]);
  });
});
