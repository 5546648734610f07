import { asRecord } from '../../lib/json';
import { CreateAppRequest } from '../../model';

/** The settings whose parts have defaults of their own. */
const GROUPS = ['persistence', 'volume', 'antiAffinity', 'leave', 'html'];

/** The paths of the settings that have a value, such as `servers` and `leave.enabled`. */
export function pathsOf(settings: object): string[] {
  return Object.entries(settings).flatMap(([name, value]) => {
    const parts = asRecord(value);
    if (value === undefined) return [];
    if (!parts) return name;
    const keys = Object.keys(parts).filter(key => parts[key] !== undefined);
    if (GROUPS.includes(name)) return keys.map(key => `${name}.${key}`);
    return keys.length > 0 ? name : [];
  });
}

/** Whether the caller chose a setting, or a part of it. */
export function isGiven({ given }: CreateAppRequest, name: string): boolean {
  return given?.some(path => path.split('.')[0] === name) ?? true;
}
