"use client";

import { useEffect } from "react";
import { shouldIgnoreShortcut } from "#app/_client/browser/is-typing.ts";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useReturnFocus } from "#app/_ui/dialogs/use-return-focus.ts";
import { closeTakeDialog, openTakeDialog, useTakeDialog } from "../../_lib/take-store.ts";

const TakeDialog = lazyDialog(() => import("./take-dialog.tsx"), "TakeDialog");

/** Shows the dialog on each page that can take snapshots. `t` opens it, and so does `?take=dc1`. */
export function TakeHost() {
  const dialog = useTakeDialog();
  const { allowed } = useCan("snapshot.take");
  useTakeSnapshotShortcut(allowed);
  useOpenTakeDialogFromUrl(allowed);
  useReturnFocus(dialog.kind !== "closed");
  if (dialog.kind === "closed") return null;
  return <TakeDialog dialog={dialog} onClose={closeTakeDialog} />;
}

function useTakeSnapshotShortcut(allowed: boolean): void {
  useEffect(() => {
    if (!allowed) return;
    function onKey(event: KeyboardEvent) {
      if (event.key !== "t" || event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.defaultPrevented || shouldIgnoreShortcut(event)) return;
      event.preventDefault();
      openTakeDialog();
    }
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, [allowed]);
}

/** Opens the dialog for a link and removes the parameter, so that reloading doesn't open it again. */
function useOpenTakeDialogFromUrl(allowed: boolean): void {
  useEffect(() => {
    const url = new URL(window.location.href);
    const linkedDatacenter = url.searchParams.get("take");
    if (linkedDatacenter === null) return;
    url.searchParams.delete("take");
    window.history.replaceState(window.history.state, "", url);
    if (allowed) openTakeDialog(linkedDatacenter === "" ? {} : { datacenter: linkedDatacenter });
  }, [allowed]);
}
