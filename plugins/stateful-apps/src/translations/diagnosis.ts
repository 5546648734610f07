/** The English text of the next step. */
export const diagnosisMessages = {
  next: 'Next:',
  left: 'about {{age}} left',
  overdue: 'taking longer than usual, {{age}} so far',
  lasting: 'for {{age}}',
  copyCommand: 'Copy the command',
} as const;
