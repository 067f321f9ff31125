"use client";
import type { MouseEvent, ReactNode } from "react";
import css from "./table.module.css";

/** A click on a row is a click on its link or button with `data-opens`, which is also what the keyboard uses. */
function openRow({ target, ctrlKey, metaKey }: MouseEvent): void {
  if (!(target instanceof Element) || target.closest("a, button, input, label, [popover]") !== null) return;
  if (window.getSelection()?.toString() !== "") return;
  const opener = target.closest("tr")?.querySelector<HTMLElement>("[data-opens]");
  if (opener instanceof HTMLAnchorElement && (ctrlKey || metaKey)) window.open(opener.href);
  else opener?.click();
}

/** Scrolls a table that is larger than its panel. */
export function TableFrame({ children }: { children: ReactNode }) {
  return (
    // biome-ignore lint/a11y: the keyboard uses the link or button of the row
    <div className={css.frame} onClick={openRow}>
      {children}
    </div>
  );
}
