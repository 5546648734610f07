import { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import FormControl from '@material-ui/core/FormControl';
import FormLabel from '@material-ui/core/FormLabel';
import RadioGroup from '@material-ui/core/RadioGroup';
import TextField from '@material-ui/core/TextField';
import { useRef } from 'react';
import { RadioChoice } from '../../components/RadioChoice';
import { useText } from '../../hooks/useText';
import { gitProblem } from './problems';
import { readPath } from './readPath';
import { PagesOptions, PagesValue } from './values';

/** Keeps the form short. Further replicas get generated pages. */
const MAX_SHOWN = 10;

/** One HTML field per replica. */
export function InlinePages(props: {
  id: string;
  replicas: number;
  pages: Record<string, string>;
  onChange: (pages: Record<string, string>) => void;
}) {
  const { id, replicas, pages, onChange } = props;
  const t = useText();
  const count = Math.max(1, Math.min(replicas, MAX_SHOWN));
  const ordinals = Array.from({ length: count }, (_, ordinal) => `${ordinal}`);
  // Pages beyond the current replica count stay visible, so that the user can
  // clear them.
  const beyond = Object.keys(pages).filter(it => !ordinals.includes(it));
  return (
    <>
      {[...ordinals, ...beyond].map(ordinal => (
        <TextField
          key={ordinal}
          fullWidth
          multiline
          minRows={3}
          maxRows={12}
          margin="normal"
          variant="outlined"
          id={`${id}_page_${ordinal}`}
          label={t('create.pages.page', { ordinal })}
          placeholder={t('create.pages.pageHelp')}
          value={pages[ordinal] ?? ''}
          onChange={event => {
            const { [ordinal]: _replaced, ...others } = pages;
            const html = event.target.value;
            onChange(html ? { ...others, [ordinal]: html } : others);
          }}
        />
      ))}
    </>
  );
}

type RepositoryValue = Pick<PagesValue, 'repository' | 'ref'>;

/** Which repository the pages are cloned from. */
function RepositoryFields(props: {
  id: string;
  value: RepositoryValue;
  onChange: (change: RepositoryValue) => void;
}) {
  const { id, value, onChange } = props;
  const t = useText();
  const { repository } = value;
  const problem = gitProblem(value, 'repository');
  const refProblem = gitProblem(value, 'ref');
  return (
    <>
      <TextField
        fullWidth
        required
        margin="normal"
        id={`${id}_repository`}
        label={t('create.pages.repository')}
        value={repository ?? ''}
        error={problem !== undefined}
        helperText={problem ?? t('create.pages.repositoryHelp')}
        FormHelperTextProps={{ margin: 'dense', style: { marginLeft: 0 } }}
        onChange={event =>
          onChange({ repository: event.target.value || undefined })
        }
      />
      <TextField
        fullWidth
        margin="normal"
        id={`${id}_ref`}
        label={t('create.pages.ref')}
        value={value.ref ?? ''}
        error={refProblem !== undefined}
        helperText={refProblem ?? t('create.pages.refHelp')}
        FormHelperTextProps={{ margin: 'dense', style: { marginLeft: 0 } }}
        onChange={event => onChange({ ref: event.target.value || undefined })}
      />
    </>
  );
}

const SOURCES = ['generated', 'inline', 'git'] as const;

/** Picks the page that each replica of a web app serves. */
export function IdentityPagesPicker(
  props: FieldExtensionComponentProps<PagesValue, PagesOptions>,
) {
  const { formContext, formData, idSchema, onChange, uiSchema } = props;
  const t = useText();
  // An untouched field stays empty, so that a recreated app gets its last pages.
  const { source = 'generated', pages = {}, repository, ref } = formData ?? {};
  const path = uiSchema['ui:options']?.replicasField ?? 'replicas';
  const replicas = Number(readPath(formContext?.formData, path) ?? 2);
  // A single arrow key switches the source, so keep each source's input.
  const drafts = useRef<Partial<Record<string, PagesValue>>>({});
  const choose = (next: string) => {
    if (formData?.source) drafts.current[formData.source] = formData;
    onChange(drafts.current[next] ?? { source: next as PagesValue['source'] });
  };

  return (
    <FormControl component="fieldset" margin="normal" fullWidth>
      <FormLabel component="legend">{t('create.pages.title')}</FormLabel>
      <RadioGroup
        name={idSchema.$id}
        value={source}
        onChange={(_, next) => choose(next)}
      >
        {SOURCES.map(value => (
          <RadioChoice
            key={value}
            value={value}
            label={t(`create.pages.${value}`)}
            meaning={t(`create.pages.${value}Meaning`)}
          />
        ))}
      </RadioGroup>
      {source === 'inline' && (
        <InlinePages
          id={idSchema.$id}
          replicas={replicas}
          pages={pages}
          onChange={changed => onChange({ source, pages: changed })}
        />
      )}
      {source === 'git' && (
        <RepositoryFields
          id={idSchema.$id}
          value={{ repository, ref }}
          onChange={change => onChange({ source, repository, ref, ...change })}
        />
      )}
    </FormControl>
  );
}
