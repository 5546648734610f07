import Typography from '@material-ui/core/Typography';
import { BackupRun } from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { DataTable } from '../../../components/DataTable';
import { TextButton } from '../../../components/TextButton';
import { useToneStyles } from '../../../components/useToneStyles';
import { Sentence, Time } from '../../../components/Time';
import { useText } from '../../../hooks/useText';
import { visibleText } from '../../../model/text';

const TONES = { running: 'plain', succeeded: 'good', failed: 'bad' } as const;

/** The runs of the app's schedule, folded into one line, because they would outnumber all other entries. */
export function ScheduledRuns({ runs }: { runs: readonly BackupRun[] }) {
  const t = useText();
  const tones = useToneStyles();
  const [isOpen, setOpen] = useState(false);
  const count = (state: BackupRun['state']) =>
    String(runs.filter(it => it.state === state).length);
  return (
    <div>
      <Typography variant="body2" component="span">
        <Sentence
          text={t('timeline.runs.summary', {
            since: runs[runs.length - 1].startedAt,
            succeeded: count('succeeded'),
            failed: count('failed'),
          })}
        />
      </Typography>{' '}
      <TextButton aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {t(isOpen ? 'timeline.runs.fold' : 'timeline.runs.unfold', {
          total: String(runs.length),
        })}
      </TextButton>
      {isOpen && (
        <DataTable
          aria-label={t('timeline.runs.title')}
          columns={[
            t('timeline.when'),
            t('timeline.runs.result'),
            t('timeline.runs.details'),
          ]}
        >
          {runs.map(({ id, startedAt, state, error, backupId }) => (
            <tr key={id}>
              <td>
                <Time instant={startedAt} />
              </td>
              <td className={tones[TONES[state]]}>
                {t(`timeline.runs.${state}`)}
              </td>
              <td style={{ overflowWrap: 'anywhere' }}>
                {visibleText(error ?? backupId ?? '')}
              </td>
            </tr>
          ))}
        </DataTable>
      )}
    </div>
  );
}
