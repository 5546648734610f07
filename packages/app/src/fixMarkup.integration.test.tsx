import { screen, waitFor } from '@testing-library/react';
import { fixMarkup } from './fixMarkup';

/** Markup as Backstage renders it. */
const PAGE = `
  <div class="bui-PluginHeader">
    <div role="tablist">
      <a href="/one" role="tab" aria-selected="true" aria-controls="nowhere">One</a>
      <a href="/two" role="tab" aria-selected="false">Two</a>
    </div>
  </div>
  <div role="combobox" aria-label="Kinds" aria-expanded="false"><input /></div>
  <div class="MuiGrid-item"><li>A result</li></div>
  <ul><li>An item</li></ul>
  <table><tr><th></th><th>Title</th></tr></table>
  <a href="/create/templating-extensions#filter_pick"><svg></svg></a>
  <pre style="overflow-x: auto"><span style="color: rgb(33, 145, 97)">Sample</span></pre>
`;

describe('fixMarkup', () => {
  it('fixes markup that is rendered later, and a tab when it is selected', async () => {
    fixMarkup(document.body);
    document.body.innerHTML = PAGE;

    expect(
      await screen.findByRole('textbox', { name: 'Kinds' }),
    ).toBeInTheDocument();
    const [one, two] = screen.getAllByRole('tab');
    expect(one).not.toHaveAttribute('aria-controls');
    expect(screen.getByRole('listitem')).toHaveTextContent('An item');
    expect(screen.getByRole('cell')).toBeEmptyDOMElement();
    expect(
      screen.getByRole('link', { name: 'Link to filter_pick' }),
    ).toBeInTheDocument();
    const sample = screen.getByText('Sample');
    expect(sample).toHaveAttribute('style', 'color: inherit');
    expect(sample.parentElement).toHaveAttribute('tabindex', '0');

    two.setAttribute('aria-controls', 'nowhere');
    await waitFor(() => expect(two).not.toHaveAttribute('aria-controls'));
  });
});
