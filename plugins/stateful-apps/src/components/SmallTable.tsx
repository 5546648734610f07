import { ReactNode } from 'react';
import { DataTable } from './DataTable';

/** A table of text without sorting or pages. */
export function SmallTable(props: {
  label: string;
  columns: string[];
  rows: Array<{ key: string; cells: ReactNode[] }>;
}) {
  return (
    <DataTable aria-label={props.label} columns={props.columns}>
      {props.rows.map(({ key, cells }) => (
        <tr key={key}>
          {cells.map((cell, index) => (
            <td key={props.columns[index]}>{cell}</td>
          ))}
        </tr>
      ))}
    </DataTable>
  );
}
