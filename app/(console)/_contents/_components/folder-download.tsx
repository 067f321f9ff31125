"use client";
import { IconDownload } from "@tabler/icons-react";
import { lazy } from "react";
import { useSnapshotScope } from "#app/_client/use-snapshot-scope.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import type { InView } from "#app/(console)/recoveries/index.ts";
import { folderCharsMax } from "#core/inspect/contents/names.ts";

const FolderDialog = lazy(() =>
  import("./folder-dialog.tsx").then((module) => ({ default: module.FolderDialog })),
);

/** The button that downloads the selection, if that is a folder. */
export function FolderDownload({ id, inView }: { id: string; inView: InView }) {
  const dialog = useDialog<string>();
  const scope = useSnapshotScope(id);
  const folder = folderOf(inView);
  if (folder === null) return null;
  const tooLong = folder.text.length > folderCharsMax ? "The name is too long" : null;
  return (
    <>
      <GuardedButton
        permission="secret.reveal"
        {...(scope === undefined ? {} : { scopes: [scope] })}
        reason={folder.isUtf8 ? tooLong : "The name isn't valid UTF-8"}
        size="xs"
        leftSection={<IconDownload size={14} aria-hidden />}
        onClick={() => dialog.open(folder.text)}
      >
        Download folder…
      </GuardedButton>
      <DialogSlot dialog={dialog}>
        {(common, path) => <FolderDialog {...common} id={id} path={path} />}
      </DialogSlot>
    </>
  );
}

function folderOf(inView: InView): { text: string; isUtf8: boolean } | null {
  if (inView.type === "folder") return inView.child.path;
  return inView.type === "prefix" && inView.prefix.endsWith("/")
    ? { text: inView.prefix, isUtf8: true }
    : null;
}
