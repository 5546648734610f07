/** The text of the scaffolder fields that review a repair or a restore. */
export const recoveryFormMessages = {
  open: 'Open {{namespace}}/{{name}} on {{cluster}}',
  needs: {
    quorum: 'This app needs a quorum repair.',
    restore: 'This app needs a restore from a backup.',
  },
  goTo: { quorum: 'Go to the repair', restore: 'Go to the restore' },
  noRepair:
    'Quorum is not lost, so there is no quorum repair to approve. The task removes any stale Raft peers, and checks the cluster.',
  running: 'An operation is already running, so there is no plan to approve.',
  noRequest: 'Go back, and choose what to restore.',
  approval: {
    given: 'Nothing starts until you select Create on the last page.',
    later:
      'If you continue without your consent, the task waits for an approval on the app’s tab.',
    incomplete:
      'Complete your consent, or clear it to leave the approval to the app’s tab.',
  },
  passOn: 'The task notifies nobody, so send an approver this link:',
  confirmHosts:
    'A template cannot confirm that a host is off. An administrator does that in',
  planLink: 'the plan on the app’s tab',
  copyLink: 'Copy the link to the plan',
  cancel:
    'Cancel on the task’s page also cancels the operation, until its point of no return.',
  review: {
    given:
      'Your consent expires at {{time}}. Until then, Create starts the operation. After that, go back and consent again.',
    later: 'Not given. The task waits for an approval on the app’s tab.',
    none: 'There is no plan to approve.',
    backup: 'The backup is from {{time}}.',
  },
  backup: {
    title: 'Backup',
    help: 'Newest first.',
    keys_one: '{{count}} key',
    keys_other: '{{count}} keys',
    rehearsalFailed: 'Failed its restore test',
    choose: 'Choose a backup.',
    none: 'This app has no backup that you can use. To use another app’s backup, open this app, and select Protection and then Restore from another app.',
    afterLoss:
      'The newest backup lacks the lost data. Choose a backup from before the loss.',
    failed: 'The backups could not be listed: {{message}}',
  },
} as const;
