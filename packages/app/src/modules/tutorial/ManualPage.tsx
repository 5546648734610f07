import {
  ErrorPanel,
  MarkdownContent,
  Progress,
} from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { useEffect, useState } from 'react';
import { useLocation, useParams } from 'react-router-dom';

const useStyles = makeStyles(theme => ({
  page: {
    maxWidth: 860,
    padding: theme.spacing(1, 3, 6),
    fontSize: '1rem',
    lineHeight: 1.6,
    '& pre': {
      padding: theme.spacing(1.5),
      border: `1px solid ${theme.palette.divider}`,
      background: theme.palette.background.paper,
      whiteSpace: 'pre-wrap',
    },
    '& img': { maxWidth: '100%' },
    '& a': { textDecoration: 'underline' },
    '& td': { wordBreak: 'normal', overflowWrap: 'break-word' },
    '& blockquote': {
      margin: theme.spacing(2, 0),
      paddingLeft: theme.spacing(2),
      borderLeft: `4px solid ${theme.palette.warning.main}`,
    },
  },
}));

/** `public/manual` is a symlink to `docs/`. Links to pages lead to this route, and all others to their files. */
async function loadPage(page: string): Promise<string> {
  const url = new URL(`/manual/${page}.md`, window.location.origin);
  const response = await fetch(url);
  const text = await response.text();
  // The server answers an unknown path with the app's HTML.
  if (!response.ok || !text.startsWith('#'))
    throw new Error(`The manual has no page ${page}.`);
  return text
    .replace(/```\w+/g, '```')
    .replace(/\]\((?!\w+:)([^)\s]+)\)/g, (_, target) => {
      const { href, pathname, hash } = new URL(target, url);
      // The router would take a file's path for a page of the app.
      if (!pathname.endsWith('.md')) return `](${href})`;
      return `](${pathname.replace(/^\/manual(.*)\.md$/, '/docs$1')}${hash})`;
    });
}

/** Renders the page of the manual that the URL names, or else `home`. */
export function ManualPage({ home }: { home: string }) {
  const classes = useStyles();
  const page = useParams()['*'] || home;
  const { hash } = useLocation();
  const [content, setContent] = useState<string | Error>();
  useEffect(() => {
    loadPage(page).then(setContent, setContent);
  }, [page]);
  // Backstage turns punctuation into dashes, and the manual's anchors drop it.
  useEffect(() => {
    const plain = (id: string) => id.replace(/[\W_]/g, '');
    const headings = hash ? document.querySelectorAll('main [id]') : [];
    (
      Array.from(headings).find(it => plain(it.id) === plain(hash)) ??
      document.body
    ).scrollIntoView();
  }, [content, hash]);
  return (
    <main className={classes.page}>
      {content === undefined && <Progress aria-label="Loading the page" />}
      {content instanceof Error && <ErrorPanel error={content} />}
      {typeof content === 'string' && <MarkdownContent content={content} />}
    </main>
  );
}
