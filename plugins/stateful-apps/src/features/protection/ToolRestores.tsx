import Box from '@material-ui/core/Box';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import { ToolRestore } from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { TargetCluster } from '../../components/ClusterHint';
import { CopyBlock } from '../../components/Copy';
import { TextButton } from '../../components/TextButton';
import { useText } from '../../hooks/useText';
import { formatTime } from '../../model/format';
import { visibleText } from '../../model/text';

/** The commands that restore another tool's copy, after their warning. */
export function RestoreSteps(props: Pick<ToolRestore, 'warning' | 'steps'>) {
  const t = useText();
  return (
    <>
      <Box my={1}>
        <Alert severity="warning">{visibleText(props.warning)}</Alert>
      </Box>
      {props.steps.map(({ sentence, command }, index) => (
        <CopyBlock
          key={command}
          title={`${index + 1}. ${visibleText(sentence)}`}
          text={command}
          copyLabel={t('diagnosis.copyCommand')}
        />
      ))}
    </>
  );
}

function Restore({ source, takenAt, claims, warning, steps }: ToolRestore) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  return (
    <Box my={1} width="100%" minWidth={0}>
      <Typography variant="body2">
        {t('protection.tool.has', {
          source: visibleText(source),
          claims: visibleText(claims.join(', ')),
          time: formatTime(takenAt),
        })}{' '}
        <TextButton aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {t(`protection.tool.${isOpen ? 'hide' : 'show'}`)}
        </TextButton>
      </Typography>
      {isOpen && <RestoreSteps warning={warning} steps={steps} />}
    </Box>
  );
}

/** Other tools' backups that have lost data, each with the steps that restore it. */
export function ToolRestores(props: {
  cluster: string;
  restores?: ToolRestore[];
}) {
  return (
    <TargetCluster.Provider value={props.cluster}>
      {props.restores?.map(it => (
        <Restore key={it.claims.join()} {...it} />
      ))}
    </TargetCluster.Provider>
  );
}
