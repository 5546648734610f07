import { CONNECT } from '../common';
import { SetupFacts } from './facts';
import { Finding, listSome } from './findings';

const SET_ADMINS: Pick<Finding, 'fix' | 'commands'> = {
  fix: 'Run this command, or set statefulApps.access.adminGroups. Then restart the backend.',
  commands: [`${CONNECT} --admin-groups <group> --write`],
};

const WITHOUT_ADMINS =
  'nobody can download backups, create apps or operate an app that has no owner';

/** Whether anything keeps users from operating other teams' apps. */
export function assessUserAccess(
  access: NonNullable<SetupFacts['access']>,
): Finding {
  switch (access.type) {
    case 'rules':
      return access.adminGroups.length > 0
        ? {
            status: 'passed',
            message: `Only owners and administrators can operate an app. Administrators: ${listSome(access.adminGroups)}.`,
          }
        : {
            status: 'warning',
            message:
              'statefulApps.access names no administrator, so nobody can download backups or operate an app that has no owner.',
            ...SET_ADMINS,
          };
    case 'open':
      return access.isPolicyOnly
        ? {
            status: 'warning',
            message:
              "statefulApps.access is policy, and the permission policy allowed a permission that does not exist. Unless it does so only for superusers, any user can read every team's logs and, if enabled, run repairs and download backups.",
            fix: 'Make the policy deny unknown permissions, or replace that value with statefulApps.access.adminGroups. Then restart the backend.',
          }
        : {
            status: 'warning',
            message: `The permission policy allows permissions that do not exist, and statefulApps.access is not set. Owners operate their apps, and ${WITHOUT_ADMINS}.`,
            ...SET_ADMINS,
            fix: `${SET_ADMINS.fix} If your policy decides each stateful-apps permission, set statefulApps.access to policy instead.`,
          };
    case 'policy':
      return {
        status: 'passed',
        message:
          'The permission policy decides, and does not allow everything.',
      };
    case 'disabled':
      return {
        status: 'passed',
        message: 'Without permission.enabled, users can only view apps.',
      };
    case 'service':
      return {
        status: 'skipped',
        message:
          'Policies do not apply to service tokens. To test the policy, run the check as a user.',
      };
    default:
      return {
        status: 'not-tested',
        message: `The permission policy did not answer a query for an unknown permission.${
          access.isPolicyOnly ? '' : ` Until it does, ${WITHOUT_ADMINS}.`
        }`,
        ...SET_ADMINS,
      };
  }
}
