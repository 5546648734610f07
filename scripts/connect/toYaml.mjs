import { stringify } from 'yaml';

/** JSON data as a YAML document. Undefined properties are omitted. */
export const toYaml = value =>
  stringify(value, {
    // kubectl reads YAML 1.1, in which `no` is no text.
    compat: 'yaml-1.1',
    aliasDuplicateObjects: false,
    lineWidth: 0,
    singleQuote: true,
  });

/** Text as YAML comments. */
export const toComment = text =>
  `${text.replace(/^/gm, '# ').replace(/ +$/gm, '')}\n`;
