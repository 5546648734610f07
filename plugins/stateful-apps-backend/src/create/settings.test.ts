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
  it('is off unless somebody switched it on, and says what to do', () => {
    for (const create of [undefined, {}, { enabled: false, clusters }]) {
      const settings = read(create, { enabled: true });
      expect(settings.off).toMatch(/statefulApps\.create\.enabled/);
      expect(settings.clusters.size).toBe(0);
    }
  });

  it('is off where the permission framework is, whatever else is set', () => {
    for (const permission of [undefined, {}, { enabled: false }]) {
      const settings = read({ enabled: true, clusters }, permission);
      expect(settings.off).toMatch(/permission\.enabled is not true/);
      expect(settings.clusters.size).toBe(0);
    }
  });

  it('is off where no cluster is named', () => {
    const settings = read({ enabled: true }, { enabled: true });
    expect(settings.off).toMatch(/statefulApps\.create\.clusters/);
  });

  it('knows the namespaces of each cluster, and makes none unless told to', () => {
    const settings = read({ enabled: true, clusters }, { enabled: true });
    expect(settings.off).toBeUndefined();
    expect([...settings.clusters]).toEqual([
      ['one', { namespaces: ['course', 'lab'], createNamespaces: false }],
      ['two', { namespaces: ['shop'], createNamespaces: true }],
    ]);
  });
});
