"use client";
import panes from "#app/_ui/layout/two-panes.module.css";
import { toFolderChoice } from "#app/(console)/recoveries/index.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { FolderDownload } from "./folder-download.tsx";
import { SelectionHead } from "./selection-head.tsx";

type Props = { row: SnapshotDetail; path: { text: string; isUtf8: boolean }; size: string };

/** The selected folder, or the prefix that was searched for. */
export function FolderPane({ row, path, size }: Props) {
  return (
    <>
      <header className={panes.head}>
        <SelectionHead row={row} name={path} choice={toFolderChoice({ path })}>
          {path.text.endsWith("/") && <FolderDownload id={row.id} folder={path} />}
        </SelectionHead>
      </header>
      <p className={panes.hint}>{size}</p>
    </>
  );
}
