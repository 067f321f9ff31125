"use client";
import { IconSettings } from "@tabler/icons-react";
import { lazy, Suspense, useId, useRef, useState } from "react";
import { useViewer } from "#app/_client/session/use-viewer.ts";
import css from "./user-menu.module.css";

const UserPopup = lazy(() => import("./user-popup.tsx").then((module) => ({ default: module.UserPopup })));

/** The current user in the sidebar, with a menu for account, theme and sign-out. */
export function UserMenu() {
  const viewer = useViewer();
  const [isWanted, setWanted] = useState(false);
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  return (
    <div className={css.frame}>
      <button
        ref={button}
        type="button"
        className={css.me}
        aria-haspopup="menu"
        aria-label={`${viewer.name}, ${viewer.role}: account, theme and sign out`}
        popoverTarget={id}
        onClick={(event) => {
          if (!isWanted) event.preventDefault();
          setWanted(true);
        }}
      >
        <span className={css.avatar} aria-hidden>
          {toInitials(viewer.name)}
        </span>
        <span className={css.words}>
          <span className="med trunc">{viewer.name}</span>
          <span className="t3 fs12">{viewer.role}</span>
        </span>
        <IconSettings className="t3" aria-hidden />
      </button>
      {isWanted && (
        <Suspense>
          <UserPopup id={id} anchor={button} label={viewer.name} />
        </Suspense>
      )}
    </div>
  );
}

/** `ops-primary` is OP, `admin` is AD. */
function toInitials(name: string): string {
  const [first = "", second = ""] = name.split(/[._-]/).filter((part) => part !== "");
  const letters = second === "" ? first.slice(0, 2) : `${first[0] ?? ""}${second[0] ?? ""}`;
  return letters.toUpperCase();
}
