import type { MouseEvent, ReactNode } from "react";
import { joinClassNames } from "../theme/join-class-names.ts";
import { Link } from "./link.tsx";
import css from "./link-tabs.module.css";

type Tab<Name extends string> = { name: Name; href: string; words: ReactNode };

type Props<Name extends string> = {
  /** The accessible name: "Parts of Access". */
  label: string;
  tabs: readonly Tab<Name>[];
  current: Name;
  /** Switches within the page, without a request. The links still work in a new tab and without scripts. */
  onSelect?: (name: Name) => void;
  className?: string;
};

/** Tabs for related pages. They are links, because each tab is a separate page. */
export function LinkTabs<Name extends string>({ label, tabs, current, onSelect, className }: Props<Name>) {
  const Way = onSelect === undefined ? Link : "a";
  const createTabClickHandler = (name: Name) => (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    onSelect?.(name);
  };
  return (
    <nav className={joinClassNames(css.tabs, className)} aria-label={label}>
      {tabs.map(({ name, href, words }) => (
        <Way
          key={name}
          href={href}
          className={`focus-inside ${css.tab}`}
          {...(onSelect && { onClick: createTabClickHandler(name) })}
          aria-current={name === current ? "page" : undefined}
        >
          {words}
        </Way>
      ))}
    </nav>
  );
}
