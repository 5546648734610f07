import { makeStyles } from '@material-ui/core/styles';
import {
  LOSS_KINDS,
  ProtectedVolume,
  SurvivalAnswer,
  SurvivingCopy,
} from '@stateful-apps/backstage-plugin-common';
import { Age } from '../../components/Age';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { Tone } from '../../model/appearance';
import { visibleText } from '../../model/text';

const TONES: Record<SurvivalAnswer, Tone> = {
  yes: 'good',
  no: 'warn',
  unknown: 'unknown',
};

const useStyles = makeStyles(
  theme => ({
    root: { flexBasis: '100%', minWidth: 0, marginTop: theme.spacing(0.5) },
    table: {
      borderCollapse: 'collapse',
      fontSize: '0.8125rem',
      '& caption': { textAlign: 'left', color: toneColor('quiet', theme) },
      '& th, & td': {
        padding: theme.spacing(0.25, 2, 0.25, 0),
        textAlign: 'left',
        verticalAlign: 'top',
        borderBottom: `1px solid ${theme.palette.divider}`,
        overflowWrap: 'normal',
        [theme.breakpoints.down('xs')]: {
          paddingRight: theme.spacing(0.75),
          fontSize: '0.75rem',
        },
      },
      '& tbody th': { fontWeight: 400, overflowWrap: 'anywhere' },
    },
    detail: { color: toneColor('quiet', theme) },
    note: { fontSize: '0.8125rem', color: toneColor('quiet', theme) },
    // The reason above names the source too.
    source: { [theme.breakpoints.down('xs')]: { display: 'none' } },
  }),
  { name: 'StatefulAppsSurvivalTable' },
);

function Cell({ answer, basis, statedBy, source, takenAt }: SurvivingCopy) {
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  return (
    <td>
      <strong className={tones[TONES[answer]]}>
        {t(`fleet.protection.answer.${answer}`)}
      </strong>{' '}
      {basis && (
        <span
          className={classes.detail}
          title={statedBy && visibleText(statedBy)}
        >
          ({t(`fleet.protection.basis.${basis}`)})
        </span>
      )}
      {takenAt && (
        <div className={classes.detail}>
          <span className={classes.source}>{source}, </span>
          <Age instant={takenAt} />
        </div>
      )}
    </td>
  );
}

/** One row per PVC, and one column per loss. */
export function SurvivalTable({ volumes }: { volumes: ProtectedVolume[] }) {
  const classes = useStyles();
  const t = useText();
  // In each cell, these long names would push the table out of the page.
  const staters = new Set(
    volumes.flatMap(it => LOSS_KINDS.flatMap(loss => it[loss].statedBy ?? [])),
  );
  return (
    <div className={classes.root}>
      <table className={classes.table}>
        <caption>{t('fleet.protection.table')}</caption>
        <thead>
          <tr>
            <th scope="col">{t('fleet.protection.data')}</th>
            {LOSS_KINDS.map(loss => (
              <th key={loss} scope="col">
                {t(`fleet.protection.loss.${loss}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {volumes.map(volume => (
            <tr key={volume.name}>
              <th scope="row">{volume.name}</th>
              {LOSS_KINDS.map(loss => (
                <Cell key={loss} {...volume[loss]} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {staters.size > 0 && (
        <div className={classes.note}>
          {t('fleet.protection.statedBy', {
            name: visibleText([...staters].join(', ')),
          })}
        </div>
      )}
    </div>
  );
}
