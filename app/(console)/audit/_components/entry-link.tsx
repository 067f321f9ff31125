import type { MouseEvent, ReactNode } from "react";

type Props = {
  entry: number;
  onOpen: (entry: number) => void;
  className?: string;
  label?: string;
  children: ReactNode;
};

/** Opens an entry beside the list, or in a new tab with Ctrl or the middle button. */
export function EntryLink({ entry, onOpen, className, label, children }: Props) {
  function onClick(event: MouseEvent<HTMLAnchorElement>) {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    onOpen(entry);
  }
  return (
    <a href={`/audit?entry=${entry}`} className={className} aria-label={label} data-opens onClick={onClick}>
      {children}
    </a>
  );
}
