/** The English text of the next step. */
export const diagnosisMessages = {
  next: 'Next:',
  left: 'about {{age}} left',
  overdue: 'taking longer than usual, {{age}} so far',
  lasting: 'for {{age}}',
  copyCommand: 'Copy the command',
  finish: 'Finish the change',
  retry: 'Try again',
  openRun: 'Open the operation',
  answer: {
    yes: 'Yes, the data is there',
    no: 'No, the data is missing',
    commands: 'Answer with kubectl',
  },
  acceptLoss: 'Accept the loss',
  acceptLossWarning:
    'The lost data stays lost, and is no longer reported. Retention can then delete the copies from before the loss.',
  acceptLossNow: 'Continue without the lost data',
  acceptLossHelp: 'This command clears the status. It restores nothing.',
  probeEvidence: 'last probe output',
  probeOutput: 'Last probe output of {{pod}}:',
} as const;
