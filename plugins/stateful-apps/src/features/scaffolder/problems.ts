import {
  checkGitRef,
  checkGitRepository,
  checkSize,
  normalizeQuantity,
} from '@stateful-apps/backstage-plugin-common/internal';
import { PagesValue, StorageValue } from './values';

/** The scaffolder shows a field's errors as plain text, so code gets quotes instead of backticks. */
export function asPlainText(message: string): string {
  return message.replace(/`([^`]+)`/g, '"$1"');
}

/** What the create actions would say about the size of a PVC. */
export function sizeProblem({
  size = '',
}: Pick<StorageValue, 'size'>): string | undefined {
  const problem = checkSize(normalizeQuantity(size));
  return problem && asPlainText(problem);
}

/** What the create action would say about a Git field that is not blank. */
export function gitProblem(
  value: PagesValue,
  name: 'repository' | 'ref',
): string | undefined {
  const text = value[name]?.trim();
  const check = name === 'ref' ? checkGitRef : checkGitRepository;
  const problem = text && check(text);
  return problem ? asPlainText(problem) : undefined;
}
