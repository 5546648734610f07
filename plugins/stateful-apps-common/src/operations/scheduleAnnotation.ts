import { ANNOTATION_BACKUP_SCHEDULE } from '../annotations';
import { ANNOTATION_RESTORE_TEST_SCHEDULE } from '../model';

/** The annotation that `set-schedule` writes. @internal */
export function scheduleAnnotation(scheduleOf?: 'restore-tests'): string {
  return scheduleOf
    ? ANNOTATION_RESTORE_TEST_SCHEDULE
    : ANNOTATION_BACKUP_SCHEDULE;
}
