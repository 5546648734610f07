import { createScopedField } from '../../../components/createScopedField';
import { BackupPicker } from './BackupPicker';
import {
  backupSchema,
  planSchema,
  validateBackup,
  validateConsent,
} from './definitions';
import { PlanReview } from './PlanReview';

/** StatefulAppBackupPicker with its validation and schema. */
export const backupField = createScopedField({
  name: 'StatefulAppBackupPicker',
  component: BackupPicker,
  validation: validateBackup,
  schema: backupSchema,
});

/** StatefulAppPlanReview with its validation and schema. */
export const planField = createScopedField({
  name: 'StatefulAppPlanReview',
  component: PlanReview,
  validation: validateConsent,
  schema: planSchema,
});
