"use client";
import { useQuery } from "@tanstack/react-query";
import { usePathname } from "next/navigation";
import { useCan, useViewer } from "#app/_client/session/use-viewer.ts";
import { snapshotStatusQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { BrandMark } from "#app/_ui/layout/brand.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { AlertCount } from "./alert-count.tsx";
import { foldersArea, isInArea, type NavigationArea, navigationAreas, settingsAreas } from "./areas.ts";
import { DatacentersInTrouble } from "./datacenters-in-trouble.tsx";
import css from "./shell.module.css";
import { UserMenu } from "./user-menu.tsx";

export function SideBar() {
  const count = useQuery({ ...snapshotStatusQuery, select: (status) => status.storedCount });
  const hasFolders = useViewer().grants.some(({ role }) => role === "folder");
  return (
    <aside className={css.side}>
      <Link href="/" className={css.brand} aria-label="Snapkeep">
        <BrandMark />
        <span>Snapkeep</span>
      </Link>
      <div className={css.scroll}>
        <nav className={css.nav} aria-label="Main navigation">
          {navigationAreas.map((area) => (
            <AreaLink
              key={area.href}
              area={area}
              {...(area.href === "/snapshots" ? { count: count.data } : {})}
            />
          ))}
          {hasFolders && <AreaLink area={foldersArea} />}
        </nav>
        <DatacentersInTrouble />
        <h2 className={css.heading}>Settings</h2>
        <nav className={`${css.nav} ${css.navTight}`} aria-label="Settings">
          {settingsAreas.map((area) => (
            <AreaLink key={area.href} area={area} />
          ))}
        </nav>
      </div>
      <UserMenu />
    </aside>
  );
}

function AreaLink({ area, count }: { area: NavigationArea; count?: number }) {
  const path = usePathname();
  const allowed = useCan(area.permission ?? "cluster.read").allowed;
  if (area.permission !== undefined && !allowed) return null;
  return (
    <Link
      href={area.href}
      className={css.item}
      title={area.name}
      aria-current={isInArea(path, area) ? "page" : undefined}
    >
      <area.icon aria-hidden />
      <span>{area.name}</span>
      {count !== undefined && count > 0 && <span className={css.count}>{formatNumber(count)}</span>}
      {area.href === "/alerts" && <AlertCount />}
    </Link>
  );
}
