import { isDeepStrictEqual } from 'node:util';
import {
  BASE_FILE,
  isDeployed,
  isObject,
  merge,
  valueAt,
} from './configFiles.mjs';

/** The backend lets any file of the user outrank the generated file for these keys. */
const OURS = /^(catalog\.providers\.)?statefulApps/;

/** Backstage would add up the units of two durations. */
const DURATION = /^(requestTimeout|frequency|timeout)$/;

/** A variable gives `'true'` for `true`. */
const isSame = (own, value) =>
  isDeepStrictEqual(own, value) || own === String(value);

/** The generated owner of `prod/shop` would also outrank the user's owner of `shop`. */
function ownValue(file, path) {
  const anyCluster = path.map(key => key.replace(/.*\//, ''));
  return valueAt(file, path) ?? valueAt(file, anyCluster);
}

/** Whether the user's value takes the place of the generated one, instead of adding keys to it. */
function replaces(own, value, path) {
  if (own === undefined) return false;
  if (!isObject(value)) return true;
  // A section with only comments is null, and sets nothing.
  if (!isObject(own)) return own !== null;
  // Parts of two stores would name a third place.
  if (path.at(-1) === 'store' && value.type)
    return ['directory', 'bucketName'].some(
      key => (own[key] ?? value[key]) !== value[key],
    );
  return DURATION.test(path.at(-1));
}

/**
 * Removes the keys that the user's files set, and adds each to `omitted`. A file of
 * another environment counts only if the generated value would override it there.
 */
function withoutOwn(value, files, omitted, path = []) {
  const key = path.join('.');
  const file = files.findLast(it => {
    const own = ownValue(it, path);
    const isOverridden = !OURS.test(key) && !isSame(own, value);
    return replaces(own, value, path) && (isDeployed(it) || isOverridden);
  });
  if (file) {
    const own = ownValue(file, path);
    if (file.name !== BASE_FILE || !isSame(own, value))
      omitted.push({ path, value, own, file });
    return undefined;
  }
  if (!isObject(value)) return value;
  const entries = Object.entries(value)
    .map(([name, it]) => [
      name,
      withoutOwn(it, files, omitted, [...path, name]),
    ])
    .filter(([, it]) => it !== undefined);
  // An empty `access` keeps the rules on where the file with the administrators is not loaded.
  const isNeeded =
    key === 'statefulApps.access' &&
    !files.some(it => it.name === BASE_FILE && valueAt(it, path));
  return entries.length > 0 || isNeeded
    ? Object.fromEntries(entries)
    : undefined;
}

/** The entries that the user's list lacks, as a config of their own. */
function missingEntries({ path, value, own }) {
  const missing = (Array.isArray(value) ? value : []).filter(
    entry => isObject(entry) && ![own].flat().some(it => isSame(it, entry)),
  );
  return missing.length > 0
    ? path.reduceRight((child, key) => ({ [key]: child }), missing)
    : {};
}

/**
 * Separates what `connect` may write from what the user's files set.
 *
 * @returns the config to write, the config to merge by hand, and the keys whose generated value some environment then lacks.
 */
export function splitConfig(
  config,
  { files, lists, isHandwritten, isConfigEdited },
) {
  const all = JSON.parse(JSON.stringify(config));
  const { statefulApps, ...others } = all;
  const omitted = [];
  const wanted = isHandwritten ? others : all;
  const generated = withoutOwn(wanted, files, omitted) ?? {};
  // The Kubernetes plugin fails on half a section where the user's list is not loaded.
  if (files.some(it => lists.kubernetes.includes(it.name)))
    delete generated.kubernetes;
  const manual = [
    isHandwritten ? { statefulApps } : {},
    isConfigEdited ? generated : {},
    ...omitted.map(missingEntries),
  ].reduce(merge);
  return { generated, manual, omitted };
}
