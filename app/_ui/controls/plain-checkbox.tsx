"use client";

import type { MouseEvent, ReactNode } from "react";
import classes from "./plain-checkbox.module.css";

type Props = {
  /** The accessible name if there is no text beside the box. */
  label?: string;
  checked: boolean;
  some?: boolean;
  disabled?: boolean;
  /** -1 in a list that handles the keyboard itself. */
  tabIndex?: -1;
  onToggle: (event: MouseEvent<HTMLInputElement>) => void;
  /** The text beside the box. */
  children?: ReactNode;
};

/** A checkbox without Mantine, which would add four elements for each. A table has fifty. */
export function PlainCheckbox({ label, checked, some = false, onToggle, children, ...rest }: Props) {
  const box = (
    <input
      {...rest}
      type="checkbox"
      className={classes.box}
      checked={checked}
      aria-label={label}
      ref={(element) => {
        if (element) element.indeterminate = some;
      }}
      // A click event says whether Shift is pressed, and a change event doesn't.
      onClick={onToggle}
      onChange={() => undefined}
    />
  );
  if (children === undefined) return box;
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: the box is one
    <label className={classes.line}>
      {box}
      {children}
    </label>
  );
}
