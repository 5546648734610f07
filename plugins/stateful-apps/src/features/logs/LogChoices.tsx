import FormControlLabel from '@material-ui/core/FormControlLabel';
import Switch from '@material-ui/core/Switch';
import TextField from '@material-ui/core/TextField';
import { makeStyles } from '@material-ui/core/styles';
import { useText } from '../../hooks/useText';
import { LOG_TOPICS } from '../../viewModel/logTopicOf';
import { LogSelection } from './model';
import { ChoiceChips } from '../../components/logs/ChoiceChips';

const useStyles = makeStyles(
  theme => ({
    row: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      gap: theme.spacing(1, 2),
      // The label of the search stands above its field.
      margin: theme.spacing(2, 0, 1),
    },
    switch: {
      marginRight: 0,
      '& .MuiFormControlLabel-label': { fontSize: '0.875rem' },
    },
  }),
  { name: 'StatefulAppsLogChoices' },
);

/** Which lines to show, and how. */
export function LogChoices(props: {
  names: readonly string[];
  colors: ReadonlyMap<string, string>;
  hasTopics: boolean;
  selection: LogSelection;
  onSelect: (selection: LogSelection) => void;
  isPrevious: boolean;
  onPrevious: (isPrevious: boolean) => void;
  isWrapped: boolean;
  onWrap: (isWrapped: boolean) => void;
}) {
  const { names, colors, selection, onSelect } = props;
  const classes = useStyles();
  const t = useText();
  const switches = [
    ['logs.previous', props.isPrevious, props.onPrevious],
    ['logs.wrap', props.isWrapped, props.onWrap],
  ] as const;
  return (
    <>
      <div className={classes.row}>
        <ChoiceChips
          label={t('logs.identities')}
          names={names}
          chosen={selection.pods}
          colors={colors}
          onChange={pods => onSelect({ ...selection, pods })}
        />
      </div>
      <div className={classes.row}>
        <TextField
          id="stateful-apps-log-search"
          size="small"
          variant="outlined"
          label={t('logs.search')}
          value={selection.search}
          onChange={event =>
            onSelect({ ...selection, search: event.target.value })
          }
        />
        {props.hasTopics && (
          <ChoiceChips
            label={t('logs.topics')}
            names={LOG_TOPICS}
            chosen={selection.topics}
            onChange={topics => onSelect({ ...selection, topics })}
          />
        )}
        {switches.map(([label, isOn, onChange]) => (
          <FormControlLabel
            key={label}
            className={classes.switch}
            label={t(label)}
            control={
              <Switch
                size="small"
                color="primary"
                checked={isOn}
                onChange={event => onChange(event.target.checked)}
              />
            }
          />
        ))}
      </div>
    </>
  );
}
