"use client";
import { IconDots } from "@tabler/icons-react";
import { usePathname } from "next/navigation";
import { useState } from "react";
import { Link } from "#app/_ui/controls/link.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useReturnFocus } from "#app/_ui/dialogs/use-return-focus.ts";
import { AlertCount } from "./alert-count.tsx";
import { isInArea, navigationAreas, settingsAreas } from "./areas.ts";
import css from "./shell.module.css";

const MoreSheet = lazyDialog(() => import("./more-sheet.tsx"), "MoreSheet");

const tabs = navigationAreas.filter((area) => area.underMore !== true);

/** The navigation tabs at the bottom of screens narrower than 768 px. */
export function BottomTabs() {
  const path = usePathname();
  const [wanted, setWanted] = useState(false);
  const [opened, setOpened] = useState(false);
  useReturnFocus(opened);
  const underMore = [...navigationAreas.filter((area) => area.underMore), ...settingsAreas];
  return (
    <nav className={css.tabs} aria-label="Main navigation">
      {tabs.map((area) => (
        <Link
          key={area.href}
          href={area.href}
          className={css.tab}
          aria-current={isInArea(path, area) ? "page" : undefined}
        >
          <area.icon size={20} aria-hidden />
          {area.name}
          {area.href === "/alerts" && <AlertCount />}
        </Link>
      ))}
      <button
        type="button"
        className={css.tab}
        data-on={underMore.some((area) => isInArea(path, area)) || undefined}
        aria-haspopup="dialog"
        onClick={() => {
          setWanted(true);
          setOpened(true);
        }}
      >
        <IconDots size={20} aria-hidden />
        More
      </button>
      {wanted && <MoreSheet opened={opened} onClose={() => setOpened(false)} />}
    </nav>
  );
}
