"use client";
import { useQuery } from "@tanstack/react-query";
import { lazy } from "react";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { formatCount } from "#app/_ui/text/format.ts";
import { Utc } from "#app/_ui/text/time.tsx";
import type { OldDatabaseView } from "#core/backup/retention/contract.ts";
import { outlookQuery } from "../queries.ts";

const ReleaseDialog = lazy(() =>
  import("./release-dialog.tsx").then((module) => ({ default: module.ReleaseDialog })),
);

/** Says that earlier snapshots stay because the database may be outdated, and offers to release them. */
export function OldDatabaseNote() {
  const old = useQuery(outlookQuery(false)).data?.oldDatabase ?? null;
  const dialog = useDialog<OldDatabaseView>();
  return (
    <>
      {old !== null && (
        <Note
          tone="warn"
          title={old.text}
          action={
            <GuardedButton permission="destination.manage" size="xs" onClick={() => dialog.open(old)}>
              Release…
            </GuardedButton>
          }
        >
          This database may lack later pins or rules, so retention keeps{" "}
          {formatCount(old.snapshots, "snapshot")} from before <Utc at={old.since} as="short" />, and all
          copies of that time.
        </Note>
      )}
      <DialogSlot dialog={dialog}>{(common, shown) => <ReleaseDialog old={shown} {...common} />}</DialogSlot>
    </>
  );
}
