import { ReactNode, useState } from 'react';
import { TextButton } from './TextButton';

/** A button below which more is shown, made when it is unfolded. Whoever gives `isOpen` has to keep it. */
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
