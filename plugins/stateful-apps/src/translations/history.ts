/** The English text of the history lanes. */
export const historyMessages = {
  title: 'State over time',
  app: 'App',
  operations: 'Repairs, backups',
  legend: 'Legend',
  leader: 'Leader',
  notObserved: 'Not observed',
  event: {
    replacement: 'Pod replaced',
    repair: 'Repair',
    backup: 'Backup',
    backupFailed: 'Backup failed',
  },
  span: '{{state}} from {{from}} to {{to}} ({{duration}})',
  asLeader: '{{state}}, leader',
  mark: '{{event}} at {{time}}.',
  hint: 'Point at a lane for details, or focus it and use the arrow keys.',
  keys: 'Use the left and right arrow keys to move through time, and the up and down arrow keys to change the lane.',
  some: '{{shown}} of {{total}} replicas are shown. The History tab shows all replicas.',
} as const;
