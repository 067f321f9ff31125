import { Link } from "./link.tsx";
import css from "./link-tabs.module.css";

type Tab<Name extends string> = { name: Name; href: string; words: string };

type Props<Name extends string> = {
  /** The accessible name: "Parts of Access". */
  label: string;
  tabs: readonly Tab<Name>[];
  current: Name;
  /** Renders plain links while the page loads. Others would prefetch their pages with all code. */
  still?: boolean;
  className?: string;
};

/** The ways between pages that belong together. Links, because each is a page of its own. */
export function LinkTabs<Name extends string>({
  label,
  tabs,
  current,
  still = false,
  className,
}: Props<Name>) {
  const Way = still ? "a" : Link;
  return (
    <nav className={[css.tabs, className].filter(Boolean).join(" ")} aria-label={label}>
      {tabs.map(({ name, href, words }) => (
        <Way
          key={name}
          href={href}
          className={css.tab}
          {...(name === current ? { "aria-current": "page" } : {})}
        >
          {words}
        </Way>
      ))}
    </nav>
  );
}
