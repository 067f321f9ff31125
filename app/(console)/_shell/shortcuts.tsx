"use client";
import { lazy, Suspense, useState } from "react";
import { useReturnFocus } from "#app/_ui/dialogs/use-return-focus.ts";
import { shortcutList } from "./shortcut-store.ts";

const ShortcutList = lazy(() =>
  import("./shortcut-list.tsx").then((module) => ({ default: module.ShortcutList })),
);

/** `?` lists all shortcuts. The dialog is loaded on its first use. */
export function Shortcuts() {
  const opened = shortcutList.useValue((state) => state);
  const [wanted, setWanted] = useState(false);
  useReturnFocus(opened);
  if (opened && !wanted) setWanted(true);
  if (!wanted) return null;
  return (
    <Suspense>
      <ShortcutList opened={opened} onClose={() => shortcutList.set(false)} />
    </Suspense>
  );
}
