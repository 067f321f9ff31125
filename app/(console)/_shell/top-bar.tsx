"use client";
import { ActionIcon } from "@mantine/core";
import { IconChevronRight, IconSearch } from "@tabler/icons-react";
import { usePathname, useRouter } from "next/navigation";
import { useEffect } from "react";
import { shouldIgnoreShortcut } from "#app/_client/browser/is-typing.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { BrandMark } from "#app/_ui/layout/brand.tsx";
import { type Crumb, useBreadcrumbs } from "#app/_ui/layout/crumbs.tsx";
import { findAreaByPath, navigationAreas } from "./areas.ts";
import { TopBarClock } from "./clock.tsx";
import { RunningJobs } from "./running-jobs.tsx";
import { GlobalSearchField, useGlobalSearchFocus } from "./search/search-field.tsx";
import css from "./shell.module.css";
import { openShortcuts } from "./shortcut-store.ts";

export function TopBar() {
  const find = useGlobalSearchFocus();
  useGlobalShortcuts(find.focus);
  return (
    <header className={css.top}>
      <span className={css.mobileOnly}>
        <BrandMark />
      </span>
      <Trail />
      {/* On the left, so that nothing moves when an operation starts or ends. */}
      <RunningJobs />
      <GlobalSearchField find={find} />
      <TopBarClock />
      <span className={css.mobileOnly}>
        <ActionIcon size="lg" aria-label="Search" onClick={find.focus}>
          <IconSearch size={20} aria-hidden />
        </ActionIcon>
      </span>
    </header>
  );
}

export function FolderTopBar() {
  return (
    <header className={css.top}>
      <Trail />
      <TopBarClock />
    </header>
  );
}

function Trail() {
  const path = usePathname();
  const trail = useBreadcrumbs();
  const items: readonly Crumb[] = trail ?? [{ label: findAreaByPath(path)?.name ?? "Snapkeep" }];
  return (
    <nav aria-label="Breadcrumb" className="grow">
      <ol className={css.crumbs}>
        {items.map((item, index) => (
          <li key={`${item.label} ${item.href ?? ""}`}>
            {index > 0 && <IconChevronRight size={12} className="from-768" aria-hidden />}
            <CrumbText item={item} last={index === items.length - 1} />
          </li>
        ))}
      </ol>
    </nav>
  );
}

function CrumbText({ item, last }: { item: Crumb; last: boolean }) {
  if (last) return <span aria-current="page">{item.label}</span>;
  return item.href === undefined ? <span>{item.label}</span> : <Link href={item.href}>{item.label}</Link>;
}

const sequenceMs = 1_200;

/** Ctrl K, `g` and an area's letter, `/` and `?`. No shortcut restores or deletes. */
function useGlobalShortcuts(focusFind: () => void): void {
  const router = useRouter();
  useEffect(() => {
    let goUntil = 0;
    const onKey = (event: KeyboardEvent) => {
      if ((event.ctrlKey || event.metaKey) && !event.shiftKey && event.key.toLowerCase() === "k") {
        event.preventDefault();
        focusFind();
        return;
      }
      if (
        event.ctrlKey ||
        event.metaKey ||
        event.altKey ||
        event.defaultPrevented ||
        shouldIgnoreShortcut(event)
      )
        return;
      if (performance.now() < goUntil) {
        goUntil = 0;
        const area = navigationAreas.find((candidate) => candidate.key === event.key);
        if (area !== undefined) {
          event.preventDefault();
          router.push(area.href);
        }
        return;
      }
      if (event.key === "g") goUntil = performance.now() + sequenceMs;
      if (event.key === "?") openShortcuts();
      if (event.key === "/" && focusFilter()) event.preventDefault();
    };
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, [router, focusFind]);
}

/** A page marks its filter field with `data-filter-input`. */
function focusFilter(): boolean {
  const field = document.querySelector<HTMLElement>("[data-filter-input]");
  field?.focus();
  return field !== null;
}
