/** Downloads a file. Text is saved as Markdown if the name ends in `.md`. */
export function saveFile(name: string, content: string | Blob): void {
  const type = name.endsWith('.md') ? 'text/markdown' : 'text/plain';
  const blob =
    typeof content === 'string' ? new Blob([content], { type }) : content;
  const url = URL.createObjectURL(blob);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  // Give the browser time to start the download before revoking the URL.
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}
