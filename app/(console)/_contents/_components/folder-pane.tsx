"use client";
import { IconDownload } from "@tabler/icons-react";
import { useSnapshotScope } from "#app/_client/shared-data/use-snapshot-scope.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import panes from "#app/_ui/layout/two-panes.module.css";
import { toSelectableFolder } from "#app/(console)/_selection/index.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { folderCharsMax } from "#core/inspect/contents/names.ts";
import { SelectionHead } from "./selection-head.tsx";

type Props = { row: SnapshotDetail; path: { text: string; isUtf8: boolean }; size: string };

/** The selected folder, or the prefix that was searched for. */
export function KeyFolderPane({ row, path, size }: Props) {
  return (
    <>
      <header className={panes.head}>
        <SelectionHead row={row} name={path} choice={toSelectableFolder({ path })}>
          {path.text.endsWith("/") && <FolderDownload id={row.id} folder={path} />}
        </SelectionHead>
      </header>
      <p className={panes.hint}>{size}</p>
    </>
  );
}

const FolderDialog = lazyDialog(() => import("./folder-dialog.tsx"), "FolderDialog");

function FolderDownload({ id, folder }: { id: string; folder: { text: string; isUtf8: boolean } }) {
  const dialog = useDialog<string>();
  const scope = useSnapshotScope(id);
  const tooLong = folder.text.length > folderCharsMax ? "The name is too long" : null;
  return (
    <>
      <GuardedButton
        permission="secret.reveal"
        {...(scope === undefined ? {} : { scopes: [scope] })}
        reason={folder.isUtf8 ? tooLong : "The name isn't valid UTF-8"}
        leftSection={<IconDownload aria-hidden />}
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
