import {
  type Icon,
  IconBell,
  IconBucket,
  IconCalendarTime,
  IconFolder,
  IconLayoutDashboard,
  IconListSearch,
  IconRestore,
  IconServer2,
  IconStack2,
  IconUsers,
} from "@tabler/icons-react";
import type { Permission } from "#core/kernel/operations/permission.ts";
import { foldersPath } from "#core/platform/access/names.ts";

export type NavigationArea = {
  href: string;
  /** Pages with their own URL that belong to this area. */
  holds?: readonly string[];
  name: string;
  icon: Icon;
  /** The second key after `g`. */
  key?: string;
  /** The permission that the area requires. */
  permission?: Permission;
  /** Phones only have space for five tabs, so this area is in the More menu there. */
  underMore?: boolean;
};

export const navigationAreas: readonly NavigationArea[] = [
  { href: "/", holds: ["/datacenters"], name: "Overview", icon: IconLayoutDashboard, key: "o" },
  { href: "/alerts", name: "Alerts", icon: IconBell },
  { href: "/snapshots", holds: ["/comparisons"], name: "Snapshots", icon: IconStack2, key: "s" },
  { href: "/restores", holds: ["/drills", "/recoveries"], name: "Restores", icon: IconRestore, key: "r" },
  { href: "/schedules", name: "Schedules", icon: IconCalendarTime, key: "t", underMore: true },
  {
    href: "/audit",
    name: "Audit log",
    icon: IconListSearch,
    key: "a",
    permission: "audit.read",
    underMore: true,
  },
];

/** Only for users with the folder role. */
export const foldersArea: NavigationArea = { href: foldersPath, name: "Your folders", icon: IconFolder };

export const settingsAreas: readonly NavigationArea[] = [
  { href: "/destinations", name: "Destinations", icon: IconBucket },
  { href: "/clusters", name: "Clusters", icon: IconServer2 },
  { href: "/access", name: "Access", icon: IconUsers },
];

/** Whether `path` belongs to the area. */
export function isInArea(path: string, { href, holds = [] }: NavigationArea): boolean {
  return [href, ...holds].some((areaPath) => path === areaPath || path.startsWith(`${areaPath}/`));
}

export function findAreaByPath(path: string): NavigationArea | undefined {
  return [...navigationAreas, foldersArea, ...settingsAreas].find((area) => isInArea(path, area));
}
