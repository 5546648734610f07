import { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import FormControl from '@material-ui/core/FormControl';
import FormLabel from '@material-ui/core/FormLabel';
import RadioGroup from '@material-ui/core/RadioGroup';
import { useEffect, useRef } from 'react';
import { useText } from '../../hooks/useText';
import { InlinePages } from '../../scaffolder/InlinePages';
import { PagesOptions, PagesValue } from '../../scaffolder/PagesValue';
import { RadioChoice } from '../../components/RadioChoice';
import { readPath } from './readPath';
import { RepositoryFields } from '../../scaffolder/RepositoryFields';

const SOURCES = ['generated', 'inline', 'git'] as const;

/** What each identity of a web app shall serve. */
export function IdentityPagesPicker(
  props: FieldExtensionComponentProps<PagesValue, PagesOptions>,
) {
  const { formContext, formData, idSchema, onChange, uiSchema } = props;
  const t = useText();
  const { source, pages = {}, repository, ref } = formData ?? {};
  const path = uiSchema['ui:options']?.replicasField ?? 'replicas';
  const replicas = Number(readPath(formContext?.formData, path) ?? 1);
  // One arrow key leaves a choice: what was typed there is kept for its return.
  const left = useRef<Partial<Record<string, PagesValue>>>({});
  const choose = (next: string) => {
    if (formData?.source) left.current[formData.source] = formData;
    onChange(left.current[next] ?? { source: next as PagesValue['source'] });
  };

  useEffect(() => {
    if (!source) onChange({ source: 'generated' });
  }, [source, onChange]);

  return (
    <FormControl component="fieldset" margin="normal" fullWidth>
      <FormLabel component="legend">{t('create.pages.title')}</FormLabel>
      <RadioGroup
        name={idSchema.$id}
        value={source ?? ''}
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
