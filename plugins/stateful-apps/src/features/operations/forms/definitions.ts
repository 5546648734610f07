import {
  CustomFieldValidator,
  makeFieldSchema,
} from '@backstage/plugin-scaffolder-react';
import { translatorOf } from '../../scaffolder/validate';

const APP_FIELD = 'Path of the app in the form data. Default: app';

/** The output and options of StatefulAppBackupPicker. */
export const backupSchema = makeFieldSchema({
  output: z => z.string().describe('ID of the backup'),
  uiOptions: z =>
    z.object({ appField: z.string().optional().describe(APP_FIELD) }),
});

/** The output and options of StatefulAppPlanReview. */
export const planSchema = makeFieldSchema({
  output: z =>
    z
      .string()
      .describe(
        'given, incomplete, later or none. Only a label: the consent is a secret of the task',
      ),
  uiOptions: z =>
    z.object({
      operation: z
        .enum(['quorum', 'restore'])
        .optional()
        .describe('The plan to show. Default: quorum'),
      sentence: z
        .boolean()
        .optional()
        .describe(
          'Makes the value a sentence for the review page, with the time at which the consent expires. Default: false',
        ),
      appField: z.string().optional().describe(APP_FIELD),
      backupField: z
        .string()
        .optional()
        .describe('Path of the backup ID in the form data. Default: backup'),
      prefixField: z
        .string()
        .optional()
        .describe('Path of the key prefix in the form data. Default: prefix'),
    }),
});

export type BackupPickerProps = typeof backupSchema.TProps;
export type PlanReviewProps = typeof planSchema.TProps;

/** The picker's value is empty if it found no backup to preselect. */
export const validateBackup: CustomFieldValidator<string, {}> = (
  value,
  field,
  { apiHolder },
) => {
  if (value === '')
    field.addError(translatorOf(apiHolder)('recoveryForm.backup.choose'));
};

/** A user who has begun to consent does not expect the task to wait for another approval. */
export const validateConsent: CustomFieldValidator<string, {}> = (
  value,
  field,
  { apiHolder },
) => {
  if (value === 'incomplete')
    field.addError(translatorOf(apiHolder)('recoveryForm.approval.incomplete'));
};
