import { Evidence } from '@stateful-apps/backstage-plugin-common';
import { formatTime } from './formatTime';
import { visibleText } from '../model/text';

/** Facts as rows of text. */
export function evidenceRows(
  evidence: readonly Evidence[],
  asOf: string,
): Array<{
  key: string;
  object: string;
  field: string;
  value: string;
  at: string;
}> {
  return evidence.map(({ object, field, value, at }, index) => ({
    key: `${index}/${object}/${field}`,
    object: visibleText(object),
    field: visibleText(field),
    value: visibleText(value),
    at: formatTime(at ?? asOf),
  }));
}
