import {
  LOSS_KINDS,
  Protection,
  SurvivingCopy,
} from '@stateful-apps/backstage-plugin-common';
import { Age } from '../../components/Age';
import { SmallTable } from '../../components/SmallTable';
import { useBackupStyles } from '../../components/useBackupStyles';
import { useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { mergeAlike, nameSome } from './pointsModel';

function Answer({ answer, basis, statedBy, source, takenAt }: SurvivingCopy) {
  const tones = useToneStyles();
  const t = useText();
  return (
    <div className={tones.quiet}>
      <strong className={tones[answer === 'yes' ? 'good' : 'quiet']}>
        {t(`protection.answer.${answer}`)}
      </strong>
      {basis &&
        ` (${
          statedBy
            ? t('protection.statedBy', { name: visibleText(statedBy) })
            : t(`protection.basis.${basis}`)
        })`}
      {takenAt && (
        <div>
          {visibleText(source ?? '')}, <Age ago instant={takenAt} />
        </div>
      )}
    </div>
  );
}

/** One column per loss, and one row for all PVCs with the same answers. */
export function SurvivalTable({ protection }: { protection: Protection }) {
  const shared = useBackupStyles();
  const t = useText();
  const label = t('protection.losses.table');
  return (
    <>
      <p className={shared.text}>{label}</p>
      <SmallTable
        label={label}
        columns={[
          t('protection.losses.data'),
          ...LOSS_KINDS.map(loss => t(`protection.loss.${loss}`)),
        ]}
        rows={mergeAlike(protection.volumes ?? []).map(
          ({ names, answers }) => ({
            key: names[0],
            cells: [
              <span title={names.join(', ')}>{nameSome(names, t)}</span>,
              ...answers.map(it => <Answer {...it} />),
            ],
          }),
        )}
      />
    </>
  );
}
