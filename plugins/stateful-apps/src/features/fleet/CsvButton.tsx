import Box from '@material-ui/core/Box';
import Alert from '@material-ui/lab/Alert';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { errorMessage } from '../../api/errors';
import { saveFile } from '../../components/saveFile';
import { TextButton } from '../../components/TextButton';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';

/** A spreadsheet runs a cell that starts like a formula, even a quoted one. Some locales also start a cell at a semicolon. */
function cellOf(value: unknown): string {
  const text = [value ?? []]
    .flat()
    .join(' ')
    .replace(/(^|[;\t\r\n])(?=[\s"]*[-=+@＝＋－＠])/g, "$1'");
  return `"${text.replaceAll('"', '""')}"`;
}

/** All pages of a list as CSV. The byte order mark makes Excel read it as UTF-8. */
export async function csvOf<TItem>(
  columns: Record<string, (item: TItem) => unknown>,
  loadPage: (
    cursor?: string,
  ) => Promise<{ items: TItem[]; nextCursor?: string }>,
): Promise<string> {
  const lines = [Object.keys(columns).join()];
  let cursor: string | undefined;
  do {
    const page = await loadPage(cursor);
    for (const item of page.items)
      lines.push(
        Object.values(columns)
          .map(read => cellOf(read(item)))
          .join(),
      );
    cursor = page.nextCursor;
  } while (cursor);
  return `\uFEFF${lines.join('\r\n')}\r\n`;
}

/** Saves a CSV file, or shows why it could not be loaded. */
export function CsvButton(props: {
  label: string;
  title?: string;
  file: string;
  load: () => Promise<string>;
}) {
  const { file, load } = props;
  const t = useText();
  const [{ loading, error }, save] = useAsyncFn(
    async () => saveFile(file, new Blob([await load()], { type: 'text/csv' })),
    [file, load],
  );
  return (
    <Box ml={2}>
      <TextButton title={props.title} disabled={loading} onClick={save}>
        {props.label}
      </TextButton>
      {error && (
        <Alert severity="error">
          {t('fleet.exportFailed', {
            message: visibleText(errorMessage(error)),
          })}
        </Alert>
      )}
    </Box>
  );
}
