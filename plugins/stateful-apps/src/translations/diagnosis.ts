/** The English text of what is expected next. */
export const diagnosisMessages = {
  next: 'Next:',
  left: 'about {{age}} left',
  overdue: 'taking longer than usual, {{age}} so far',
  lasting: 'for {{age}}',
  copyCommand: 'Copy the command',
} as const;
