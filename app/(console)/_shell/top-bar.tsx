"use client";
import { ActionIcon } from "@mantine/core";
import { IconChevronRight, IconSearch } from "@tabler/icons-react";
import { usePathname } from "next/navigation";
import { Link } from "#app/_ui/controls/link.tsx";
import { BrandMark } from "#app/_ui/layout/brand.tsx";
import { type Crumb, useTrail } from "#app/_ui/layout/crumbs.tsx";
import { findAreaByPath } from "./areas.ts";
import { Clock } from "./clock.tsx";
import { FindField, useFind } from "./find-field.tsx";
import { RunningJobs } from "./running-jobs.tsx";
import css from "./shell.module.css";
import { useKeyboard } from "./use-keyboard.ts";

export function TopBar() {
  const find = useFind();
  useKeyboard(find.focus);
  return (
    <header className={css.top}>
      <span className={css.mobileOnly}>
        <BrandMark />
      </span>
      <Trail />
      {/* On the left, so that nothing moves when an operation starts or ends. */}
      <RunningJobs />
      <FindField find={find} />
      <Clock />
      <span className={css.mobileOnly}>
        <ActionIcon size="lg" aria-label="Search" onClick={find.focus}>
          <IconSearch size={20} aria-hidden />
        </ActionIcon>
      </span>
    </header>
  );
}

function Trail() {
  const path = usePathname();
  const trail = useTrail();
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
