import { KUBERNETES_ID_ANNOTATION, LABEL_MANAGED_BY } from '../annotations';
import { asRecord } from '../lib/json';
import { KEY_PATTERN, VALUE_PATTERN } from '../lib/labels';
import { namesApp, requestsInjection, whyReserved } from '../lib/metadataKeys';
import { ObjectMetadata } from '../model';
import { quoteValue } from './text';

type Setting = 'defaultLabels' | 'defaultAnnotations';

const OWNERSHIP = [KUBERNETES_ID_ANNOTATION, LABEL_MANAGED_BY];

export function whyInvalidEntry(
  setting: Setting | 'labels',
  key: string,
  value: unknown,
): string | undefined {
  if (!KEY_PATTERN.test(key))
    return 'it is not a valid key. Use a name such as team or example.com/team';
  if (typeof value !== 'string')
    return 'its value is not a string. Put the value in quotes';
  const reserved = whyReserved(key);
  if (reserved) return `${reserved}. Remove it`;
  // Defaults also reach temporary pods. For an app's own labels, `allowedSettings` decides.
  if (setting !== 'labels' && requestsInjection(key, value))
    return 'it can give a pod a sidecar, a Secret or a cloud identity. Remove it';
  if (setting === 'defaultAnnotations') return undefined;
  if (namesApp(key) || OWNERSHIP.includes(key))
    return 'it says which app or tool an object belongs to. Remove it';
  return VALUE_PATTERN.test(value)
    ? undefined
    : 'its value is invalid. Use at most 63 letters, digits, "-", "_" and ".", with a letter or digit at both ends';
}

/**
 * Reads `defaultLabels` and `defaultAnnotations`, without their invalid entries.
 *
 * @param settings - All of `statefulApps`, because a config path cannot name a key with a dot or slash.
 */
export function parseDefaultMetadata(
  settings: unknown,
  report: (setting: string, message: string) => void = () => {},
): ObjectMetadata {
  const parse = (setting: Setting): Record<string, string> => {
    const path = `statefulApps.${setting}`;
    const map = asRecord(asRecord(settings)?.[setting] ?? {});
    if (!map) report(path, `${path} must be a map, such as { team: shop }.`);
    return Object.fromEntries(
      Object.entries(map ?? {}).flatMap(([key, value]) => {
        const why = whyInvalidEntry(setting, key, value);
        if (!why) return [[key, String(value)]];
        report(path, `${path}: ${quoteValue(key)} is ignored, because ${why}.`);
        return [];
      }),
    );
  };
  return {
    labels: parse('defaultLabels'),
    annotations: parse('defaultAnnotations'),
  };
}
