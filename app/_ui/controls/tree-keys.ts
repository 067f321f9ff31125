import type { KeyboardEvent } from "react";

type TreeCursor = {
  position: number;
  rowCount: number;
  /** undefined: the row can't be opened. */
  isOpen: boolean | undefined;
  /** The positions of the rows that the left and the right arrow lead to, or -1. */
  parent: number;
  child: number;
  moveTo: (position: number) => void;
  activate: () => void;
  /** Default: `activate`. */
  toggle?: () => void;
};

const pageRows = 12;

/** The keys of every tree. @returns whether the key was one of them. */
export function handleTreeKey(event: KeyboardEvent, cursor: TreeCursor): boolean {
  const { position, rowCount, isOpen, parent, child, activate, toggle } = cursor;
  const actions: Record<string, number | (() => void) | undefined> = {
    ArrowDown: position + 1,
    j: position + 1,
    ArrowUp: position - 1,
    k: position - 1,
    PageDown: position + pageRows,
    PageUp: position - pageRows,
    Home: 0,
    End: rowCount - 1,
    Enter: activate,
    " ": toggle ?? activate,
    x: toggle,
    ArrowRight: isOpen === false ? activate : child === -1 ? position : child,
    ArrowLeft: isOpen ? activate : parent === -1 ? position : parent,
  };
  const action = actions[event.key];
  if (action === undefined || event.altKey || event.ctrlKey || event.metaKey) return false;
  event.preventDefault();
  if (typeof action === "function") action();
  else if (action !== position) cursor.moveTo(Math.max(0, Math.min(action, rowCount - 1)));
  return true;
}
