import Box from '@material-ui/core/Box';
import Typography from '@material-ui/core/Typography';
import { RetainedSetsView } from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { Age } from '../../components/Age';
import { TargetCluster } from '../../components/ClusterHint';
import { CopyBlock } from '../../components/Copy';
import { SmallTable } from '../../components/SmallTable';
import { TextButton } from '../../components/TextButton';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';

/** The sets that only retained VolumeSnapshotContents or the backend's records still hold, and the commands that import each. */
export function RetainedSets(props: {
  /** Where the commands run. Absent if the sets' cluster is lost. */
  cluster?: string;
  sets: RetainedSetsView | undefined;
}) {
  const t = useText();
  const [openName, setOpenName] = useState<string>();
  if (!props.sets) return null;
  const { items, omitted } = props.sets;
  const open = items.find(it => it.name === openName);
  const isRecorded = items.some(it => it.isRecorded);
  const title = t(
    isRecorded ? 'volumes.retained.recordedTitle' : 'volumes.retained.title',
  );
  return (
    <Box my={2}>
      <Typography component="p" variant="subtitle2">
        {title}
      </Typography>
      <Typography variant="body2">
        {t(
          isRecorded
            ? 'volumes.retained.recorded'
            : 'volumes.retained.description',
        )}
      </Typography>
      <SmallTable
        label={title}
        columns={[
          t('volumes.retained.set'),
          t('volumes.age'),
          t('volumes.retained.claims'),
          t('app.actions'),
        ]}
        rows={items.map(item => ({
          key: item.name,
          cells: [
            visibleText(item.name),
            <Age instant={item.takenAt ?? ''} />,
            visibleText(item.contents.map(it => it.claim).join(', ')),
            <TextButton
              aria-expanded={item === open}
              onClick={() => setOpenName(item === open ? undefined : item.name)}
            >
              {t(
                item === open
                  ? 'volumes.retained.hide'
                  : 'volumes.retained.show',
              )}
            </TextButton>,
          ],
        }))}
      />
      {open && (
        <TargetCluster.Provider value={props.cluster}>
          <CopyBlock
            title={t(
              props.cluster
                ? 'volumes.retained.command'
                : 'volumes.retained.commandElsewhere',
              {
                set: visibleText(open.name),
              },
            )}
            text={open.command}
            copyLabel={t('diagnosis.copyCommand')}
          />
        </TargetCluster.Provider>
      )}
      {omitted && (
        <Typography variant="body2">
          {t(
            isRecorded
              ? 'volumes.retained.omittedRecorded'
              : 'volumes.retained.omitted',
            { total: String(omitted) },
          )}
        </Typography>
      )}
    </Box>
  );
}
