import { MarkdownContent } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { describeRun, RepairRun } from '@stateful-apps/backstage-plugin-common';
import useCopyToClipboard from 'react-use/esm/useCopyToClipboard';
import { useText } from '../../hooks/useText';
import { saveFile } from '../saveFile';
import { TextButton } from '../TextButton';
import { Collapsible } from '../Collapsible';

const useStyles = makeStyles(
  theme => ({
    root: { marginTop: theme.spacing(1) },
    actions: { display: 'flex', flexWrap: 'wrap', gap: theme.spacing(0, 2) },
    note: { fontSize: '0.8125rem' },
    report: {
      maxWidth: 960,
      overflowWrap: 'anywhere',
      '& h3': { fontSize: '1.125rem' },
      '& h4': { fontSize: '1rem' },
    },
  }),
  { name: 'StatefulAppsRunReport' },
);

/** The report of a repair: to read, to copy and to save. */
export function RunReport({ run }: { run: RepairRun }) {
  const classes = useStyles();
  const t = useText();
  const [{ error, value }, copy] = useCopyToClipboard();
  const report = describeRun(run);
  const fileName = `repair-${run.ref.namespace}-${run.ref.name}-${run.id}.md`;
  return (
    <div className={classes.root}>
      <div className={classes.actions}>
        <TextButton onClick={() => copy(report)}>
          {t('repair.run.copyReport')}
        </TextButton>
        <TextButton onClick={() => saveFile(fileName, report)}>
          {t('repair.run.saveReport')}
        </TextButton>
      </div>
      <div role="status" className={classes.note}>
        {error && t('repair.run.copyFailed')}
        {!error && value === report && t('copy.done')}
      </div>
      <Collapsible
        show={t('repair.run.showReport')}
        hide={t('repair.run.hideReport')}
      >
        <MarkdownContent
          className={classes.report}
          // Its headings stand below that of the repair.
          content={report.replace(/^(?=#)/gm, '##')}
        />
      </Collapsible>
    </div>
  );
}
