import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { setNameOf } from '@stateful-apps/backstage-plugin-common/internal';
import { CopyBlock } from '../../components/Copy';
import { Section } from '../../components/Section';
import { useText } from '../../hooks/useText';
import { formatTime } from '../../model/format';
import { visibleText } from '../../model/text';
import { OfferButtons } from '../operations/OfferButtons';

/** The pod that has a snapshot's data: how to enter it, and when it expires. */
export function SnapshotCopy({ view }: { view: AppView }) {
  const t = useText();
  const copy = view.snapshots?.copy;
  if (!copy) return null;
  const { pod, snapshot, ordinal, state, expiresAt, command, problem } = copy;
  const takenAt = view.snapshots?.items
    .filter(it => setNameOf(it) === snapshot && it.ordinal === ordinal)
    .at(-1)?.takenAt;
  return (
    <Section title={t('volumes.copy.title')}>
      <Typography
        variant="body2"
        gutterBottom
        style={{ overflowWrap: 'anywhere' }}
      >
        {t('volumes.copy.source', {
          pod,
          replica: `${view.ref.name}-${ordinal}`,
          snapshot: takenAt ? formatTime(takenAt) : visibleText(snapshot),
        })}{' '}
        {state !== 'provisioned' && `${t(`volumes.copy.${state}`)} `}
        {state !== 'deleting' &&
          t('volumes.copy.expires', { time: formatTime(expiresAt) })}
      </Typography>
      {problem && (
        <Alert
          severity="warning"
          style={{ overflowWrap: 'anywhere', marginBottom: 8 }}
        >
          {t('volumes.copy.problem', { problem: visibleText(problem) })}
        </Alert>
      )}
      {state !== 'deleting' && (
        <CopyBlock
          title={t('volumes.copy.enter')}
          text={command}
          copyLabel={t('volumes.copy.copyCommand')}
        />
      )}
      <OfferButtons label={t('volumes.delete')} of="delete-copy" />
    </Section>
  );
}
