import { makeStyles } from '@material-ui/core/styles';
import TextField from '@material-ui/core/TextField';
import {
  AppOptions,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import { ReactNode, useId, useState } from 'react';
import { Button } from '../../components/Button';
import { useText } from '../../hooks/useText';
import { InlinePages } from '../scaffolder/IdentityPagesPicker';
import {
  changedSettings,
  draftOf,
  SETTING_CHOICES,
  settingFields,
} from './model/settings';

const useStyles = makeStyles(
  theme => ({
    root: { marginBottom: theme.spacing(2) },
    fields: {
      display: 'grid',
      gridTemplateColumns: 'repeat(auto-fill, minmax(240px, 1fr))',
      gap: theme.spacing(0.5, 2),
    },
    button: { marginTop: theme.spacing(1) },
  }),
  { name: 'StatefulAppsChangeForm' },
);

interface FormProps {
  /** Reports whether the fields still match the request, whose plan is shown. */
  onEdit: (isCurrent: boolean) => void;
  onAsk: (request: RepairRequest) => void;
}

function ReviewForm(
  props: FormProps & { request: RepairRequest; children: ReactNode },
) {
  const { request, onEdit, onAsk, children } = props;
  const classes = useStyles();
  const t = useText();
  return (
    <form
      className={classes.root}
      onChange={() => onEdit(false)}
      onSubmit={event => {
        event.preventDefault();
        onEdit(true);
        onAsk(request);
      }}
    >
      {children}
      <Button
        type="submit"
        variant="outlined"
        color="primary"
        className={classes.button}
      >
        {t('repair.size.review')}
      </Button>
    </form>
  );
}

/** The version or image of an upgrade. */
export function ImageForm(props: FormProps & { image: string }) {
  const t = useText();
  const id = useId();
  const [image, setImage] = useState(props.image);
  return (
    <ReviewForm {...props} request={{ repair: 'upgrade', image: image.trim() }}>
      <TextField
        id={id}
        fullWidth
        required
        margin="dense"
        variant="outlined"
        label={t('repair.settings.version')}
        helperText={t('repair.settings.imageHelp')}
        value={image}
        onChange={({ target }) => setImage(target.value)}
      />
    </ReviewForm>
  );
}

/** The optional name of a snapshot set. */
export function SnapshotForm(
  props: FormProps & {
    request: Extract<RepairRequest, { repair: 'snapshot-volumes' }>;
  },
) {
  const t = useText();
  const id = useId();
  const [name, setName] = useState(props.request.name ?? '');
  return (
    <ReviewForm {...props} request={{ ...props.request, name: name.trim() }}>
      <TextField
        id={id}
        fullWidth
        margin="dense"
        variant="outlined"
        label={t('volumes.snapshots.setName')}
        helperText={t('volumes.snapshots.setNameHelp')}
        value={name}
        onChange={({ target }) => setName(target.value)}
      />
    </ReviewForm>
  );
}

/** The settings of an app, starting from their current values and the requested changes. */
export function SettingsForm(
  props: FormProps & {
    current: AppOptions;
    requested: Record<string, unknown>;
  },
) {
  const { current, requested } = props;
  const classes = useStyles();
  const t = useText();
  const id = useId();
  const [draft, setDraft] = useState(() => draftOf(current, requested));
  return (
    <ReviewForm
      {...props}
      request={{
        repair: 'update',
        settings: changedSettings(current, draft, requested),
      }}
    >
      <div className={classes.fields}>
        {settingFields(current, draft).map(field => (
          <TextField
            key={field}
            id={`${id}-${field}`}
            margin="dense"
            variant="outlined"
            select={field in SETTING_CHOICES}
            SelectProps={{ native: true }}
            label={t(`repair.settings.${field}`)}
            value={draft[field]}
            onChange={({ target }) =>
              setDraft({ ...draft, [field]: target.value })
            }
          >
            {SETTING_CHOICES[field]?.map(choice => (
              <option key={choice}>{choice}</option>
            ))}
          </TextField>
        ))}
      </div>
      {draft.source === 'inline' && (
        <InlinePages
          id={id}
          replicas={Number(draft.replicas) || 1}
          pages={draft.pages}
          onChange={pages => setDraft({ ...draft, pages })}
        />
      )}
    </ReviewForm>
  );
}
