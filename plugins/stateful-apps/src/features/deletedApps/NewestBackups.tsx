import Box from '@material-ui/core/Box';
import Typography from '@material-ui/core/Typography';
import { AppRemains } from '@stateful-apps/backstage-plugin-common';
import { Section } from '../../components/Section';
import { SmallTable } from '../../components/SmallTable';
import { Time } from '../../components/Time';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';

const SHOWN = 5;

/** The newest backups of a Consul that is gone. Renders nothing if there are none. */
export function NewestBackups(props: {
  backups: AppRemains['backups'];
  /** How to restore one. */
  next: string;
}) {
  const t = useText();
  if (props.backups.length === 0) return null;
  return (
    <Section heading="h2" title={t('deletedApp.backupsTitle')}>
      <SmallTable
        label={t('deletedApp.backupsTitle')}
        columns={[t('deletedApp.takenAt'), t('deletedApp.id')]}
        rows={props.backups.slice(0, SHOWN).map(({ id, createdAt }) => ({
          key: id,
          cells: [<Time instant={createdAt} />, visibleText(id)],
        }))}
      />
      <Box mt={1}>
        <Typography variant="body2">{props.next}</Typography>
      </Box>
    </Section>
  );
}
