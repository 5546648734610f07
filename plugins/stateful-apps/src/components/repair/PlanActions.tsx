import Button from '@material-ui/core/Button';
import DialogActions from '@material-ui/core/DialogActions';
import { makeStyles } from '@material-ui/core/styles';
import { useText } from '../../hooks/useText';
import { toneColor } from '../useToneStyles';
import { Approval } from '../../features/repair/useApproval';

const useStyles = makeStyles(
  theme => ({
    root: { padding: theme.spacing(1, 3), gap: theme.spacing(1) },
    note: { flex: 1, fontSize: '0.8125rem', color: toneColor('quiet', theme) },
    button: { textTransform: 'none' },
  }),
  { name: 'StatefulAppsPlanActions' },
);

/** What is still missing before it can begin, and the button by which it does. */
export function PlanActions(props: {
  /** Of the button that begins. */
  label: string;
  /** Id of the form with the consent; left out where nobody can begin it. */
  form?: string;
  approval: Approval;
  onRenew: () => void;
  onClose: () => void;
}) {
  const { label, form } = props;
  const { missing, isExpired, isSending } = props.approval;
  const classes = useStyles();
  const t = useText();
  return (
    <DialogActions className={classes.root}>
      {form && (
        <span className={classes.note} role="status">
          {isExpired ? t('repair.expired') : missing}
        </span>
      )}
      {form && isExpired && (
        <Button
          className={classes.button}
          color="primary"
          onClick={props.onRenew}
        >
          {t('repair.renew')}
        </Button>
      )}
      <Button className={classes.button} onClick={props.onClose}>
        {t('repair.close')}
      </Button>
      {form && (
        <Button
          type="submit"
          form={form}
          variant="contained"
          color="primary"
          className={classes.button}
          disabled={!!missing || isExpired || isSending}
        >
          {label}
        </Button>
      )}
    </DialogActions>
  );
}
