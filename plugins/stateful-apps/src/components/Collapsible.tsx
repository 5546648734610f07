import { ReactNode, useState } from 'react';
import { TextButton } from './TextButton';

/**
 * A toggle whose children are mounted only while it is open. Pass `isOpen` and
 * `onToggle` to control it.
 */
export function Collapsible(props: {
  show: string;
  hide: string;
  isOpen?: boolean;
  onToggle?: (isOpen: boolean) => void;
  children: ReactNode;
}) {
  const { show, hide, children } = props;
  const [isOpenHere, setOpenHere] = useState(false);
  const { isOpen = isOpenHere, onToggle = setOpenHere } = props;
  return (
    <>
      <TextButton aria-expanded={isOpen} onClick={() => onToggle(!isOpen)}>
        {isOpen ? hide : show}
      </TextButton>
      {isOpen && children}
    </>
  );
}
