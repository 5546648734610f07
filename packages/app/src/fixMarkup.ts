/**
 * Accessibility defects in Backstage's markup, each as a selector and a fix.
 */
const FIXES: Array<[selector: string, fix: (element: HTMLElement) => void]> = [
  [
    // Header tabs link to other pages, so they have no panels to control.
    '.bui-PluginHeader [role=tab][aria-controls]',
    tab => tab.removeAttribute('aria-controls'),
  ],
  [
    // Some filters label the wrapper instead of the input.
    '[role=combobox][aria-label] input:not([aria-label])',
    field => {
      const combobox = field.closest('[role=combobox]');
      const label = combobox?.getAttribute('aria-label');
      if (label) field.setAttribute('aria-label', label);
    },
  ],
  [
    // Search results are list items outside a list.
    'div.MuiGrid-item > li:not([role])',
    result => result.setAttribute('role', 'none'),
  ],
  [
    // An empty cell must not be a column header.
    'th:empty:not([role])',
    cell => cell.setAttribute('role', 'cell'),
  ],
  [
    // The anchors of templating extensions have an icon and no name.
    'a[href*="/templating-extensions#"]:not([aria-label])',
    anchor => {
      const [, name] = anchor.getAttribute('href')!.split('#');
      anchor.setAttribute('aria-label', `Link to ${name}`);
    },
  ],
  [
    // Code samples scroll, but not by keyboard.
    'pre[style*="overflow-x"]:not([tabindex])',
    sample => sample.setAttribute('tabindex', '0'),
  ],
  [
    // This green has too little contrast with the code background.
    'pre span[style*="rgb(33, 145, 97)"]',
    word => word.setAttribute('style', 'color: inherit'),
  ],
  [
    // Parameter types have too little contrast in the dark theme.
    'span[style*="background: var(--bui-bg-neutral-2)"]',
    type => type.setAttribute('style', 'font-family: monospace'),
  ],
  [
    // Highlighted lines in code samples have too little contrast.
    'pre span[style*="background-color: rgb(37, 107, 243)"]',
    line => line.setAttribute('style', 'display: block'),
  ],
  [
    // An action's description has too little contrast in a hovered row.
    '.bui-ListRowDescription:not([style])',
    words => words.setAttribute('style', 'color: inherit'),
  ],
  [
    // The button on a template card does nothing. Only the link inside it
    // works.
    'button[id^="viewDetail-"] a[href]',
    link => {
      link.removeAttribute('href');
      link.closest('button')!.onclick = ({ target }) => {
        if (!link.contains(target as Node)) link.click();
      };
    },
  ],
  [
    // Log line numbers have the row role outside a table.
    'a[role=row][href^="#line-"]',
    number => number.removeAttribute('role'),
  ],
  [
    // The log's filter button has an icon and no name.
    '.MuiPaper-root:has([href^="#line-"]) .MuiTextField-root + button:not([aria-label])',
    filter => filter.setAttribute('aria-label', 'Only lines that match'),
  ],
  [
    // The start of the template editor has no main landmark.
    '.bui-PluginHeader ~ article',
    page => {
      if (!page.closest('main') && !page.querySelector('main')) {
        page.setAttribute('role', 'main');
      }
    },
  ],
];

/**
 * Fixes current and future markup below an element. Use this only for markup
 * that neither the theme nor an extension can change.
 */
export function fixMarkup(root: Element) {
  const observer = new MutationObserver(() => {
    for (const [selector, fix] of FIXES) {
      root.querySelectorAll<HTMLElement>(selector).forEach(fix);
    }
  });
  observer.observe(root, {
    childList: true,
    subtree: true,
    // This attribute moves to the selected tab.
    attributeFilter: ['aria-controls'],
  });
}
