import { useState } from 'react';

/** What stands in a field: what is typed, until its value is changed from outside, as by the browser's back button. */
export function useDebounced(value = ''): [string, (typed: string) => void] {
  const [typed, setTyped] = useState(value);
  const [last, setLast] = useState(value);
  if (last !== value) {
    setLast(value);
    setTyped(value);
  }
  return [typed, setTyped];
}
