import Checkbox from '@material-ui/core/Checkbox';
import { makeStyles } from '@material-ui/core/styles';
import { BackupDiff, KeyChange } from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { SmallTable } from '../../../components/SmallTable';
import { TextButton } from '../../../components/TextButton';
import { useBackupStyles } from '../../../components/useBackupStyles';
import { useToneStyles } from '../../../components/useToneStyles';
import { useText } from '../../../hooks/useText';
import { decodeValue, hasNoKeys } from '../../../model/backups';
import { formatTime } from '../../../model/format';
import { visibleText } from '../../../model/text';
import { RecordTable, RestoreWarnings } from './StateChanges';

const MORE_ROWS = 100;
const TONES = { added: 'good', changed: 'warn', removed: 'bad' } as const;

const useStyles = makeStyles(
  theme => ({
    key: { display: 'flex', alignItems: 'flex-start', minWidth: 160 },
    checkbox: { padding: 2, margin: theme.spacing('-3px', 1, '-3px', 0) },
    change: { whiteSpace: 'nowrap', fontWeight: 600 },
    literal: { whiteSpace: 'pre-wrap' },
    value: { display: 'block', minWidth: 120, whiteSpace: 'pre-wrap' },
  }),
  { name: 'StatefulAppsKeyChanges' },
);

/** What a restore would change: its warnings, the keys and the other records. */
export function KeyChanges(props: {
  diff: BackupDiff;
  firstRows: number;
  onRefresh: () => void;
  /** Makes the keys selectable. */
  selection?: { keys: string[]; onChange: (keys: string[]) => void };
}) {
  const { diff, selection } = props;
  const { items, totals } = diff;
  const classes = useStyles();
  const shared = useBackupStyles();
  const tones = useToneStyles();
  const t = useText();
  const [rows, setRows] = useState(props.firstRows);
  const hasValues = items.some(({ values }) => values);
  const cellsOf = ({ key, change, values }: KeyChange) => [
    <div key="key" className={classes.key}>
      {selection && (
        <Checkbox
          size="small"
          color="primary"
          className={classes.checkbox}
          inputProps={{
            'aria-label': t('backups.diff.select', { key: visibleText(key) }),
          }}
          checked={selection.keys.includes(key)}
          onChange={(_, isChecked) =>
            selection.onChange(
              isChecked
                ? [...selection.keys, key]
                : selection.keys.filter(other => other !== key),
            )
          }
        />
      )}
      <code className={classes.literal}>{visibleText(key)}</code>
    </div>,
    <span key="change" className={`${classes.change} ${tones[TONES[change]]}`}>
      {t(`backups.diff.${change}`)}
    </span>,
    ...(hasValues ? (['live', 'backup'] as const) : []).map(side => (
      <Value key={side} values={values} side={side} />
    )),
  ];
  return (
    <>
      {diff.changes && <RestoreWarnings warnings={diff.changes.warnings} />}
      <div className={shared.row}>
        <p role="status" className={shared.text}>
          {hasNoKeys(diff)
            ? t('backups.diff.noKeys')
            : t('backups.diff.totals', {
                added: totals.added.toLocaleString(),
                changed: totals.changed.toLocaleString(),
                removed: totals.removed.toLocaleString(),
                unchanged: totals.unchanged.toLocaleString(),
              })}
        </p>
        <span className={shared.note}>
          {t('backups.diff.asOf', { time: formatTime(diff.asOf) })}
        </span>
        <TextButton onClick={props.onRefresh}>
          {t('backups.diff.refresh')}
        </TextButton>
      </div>
      {items.length > 0 && (
        <SmallTable
          label={t('backups.diff.keys')}
          columns={[
            t('backups.diff.key'),
            t('backups.diff.change'),
            ...(hasValues
              ? [t('backups.diff.live'), t('backups.diff.backup')]
              : []),
          ]}
          rows={items
            .slice(0, rows)
            .map(item => ({ key: item.key, cells: cellsOf(item) }))}
        />
      )}
      {items.length > rows && (
        <TextButton onClick={() => setRows(rows + MORE_ROWS)}>
          {t('backups.diff.more', {
            left: (items.length - rows).toLocaleString(),
          })}
        </TextButton>
      )}
      {diff.isTruncated && (
        <p className={shared.note}>
          {t('backups.diff.truncated', {
            shown: items.length.toLocaleString(),
          })}
        </p>
      )}
      {diff.changes && <RecordTable changes={diff.changes} />}
    </>
  );
}

function Value(props: {
  values: KeyChange['values'];
  side: 'live' | 'backup';
}) {
  const { values, side } = props;
  const classes = useStyles();
  const shared = useBackupStyles();
  const t = useText();
  const base64 = values?.[side];
  if (base64 === undefined) return null;
  const text = decodeValue(base64, values?.isTruncated);
  if (!text) {
    return (
      <span className={shared.note}>
        {t(
          text === '' ? 'backups.diff.emptyValue' : 'backups.diff.binaryValue',
        )}
      </span>
    );
  }
  return (
    <>
      <code className={classes.value}>
        {text.split('\n').map(visibleText).join('\n')}
      </code>
      {values?.isTruncated && (
        <span className={shared.note}>{t('backups.diff.cutValue')}</span>
      )}
    </>
  );
}
