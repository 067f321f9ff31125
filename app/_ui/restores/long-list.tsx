import type { ReactNode } from "react";
import css from "./restore-page.module.css";

type Props = { label: string; children: ReactNode };

/** What a form will change. It scrolls on narrow screens, where the form comes after it. */
export function LongList({ label, children }: Props) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to be reachable by the keyboard
    <ul className={`lines focus-inside ${css.longList}`} aria-label={label} tabIndex={0}>
      {children}
    </ul>
  );
}
