"use client";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { Note } from "#app/_ui/status/note.tsx";
import { formatAndList } from "#core/kernel/text/format-text.ts";
import { folderCheckQuery } from "../queries.ts";

type Props = {
  clusterId: string;
  /** Not needed in the cluster's own form. */
  clusterName?: string;
  /** One per line. */
  folders: string;
};

/** Names the watched folders that would never raise an alert, and those that would raise false ones. */
export function WatchedFolderNotes({ clusterId, clusterName, folders }: Props) {
  const { data } = useQuery({ ...folderCheckQuery(clusterId, folders), enabled: folders !== "" });
  if (data === undefined) return null;
  const clusterSuffix = clusterName === undefined ? "" : ` of ${clusterName}`;
  return (
    <>
      <FolderNote folders={data.folders} where={clusterSuffix} contents="no keys in the latest snapshots">
        Check the spelling: capitals count, and * isn't a wildcard.
      </FolderNote>
      <FolderNote folders={data.vaultFolders} where={clusterSuffix} contents="keys of Vault's storage">
        Vault deletes keys in normal operation, such as old versions of secrets. In a watched folder, each of
        these deletions raises a critical alert. To avoid that, only watch folders outside Vault's storage.
      </FolderNote>
    </>
  );
}

type NoteProps = { folders: readonly string[]; where: string; contents: string; children: ReactNode };

function FolderNote({ folders, where: clusterSuffix, contents, children }: NoteProps) {
  if (folders.length === 0) return null;
  const names = formatAndList(folders.map((folder) => `"${folder}"`));
  const title =
    folders.length === 1
      ? `The watched folder ${names}${clusterSuffix} has ${contents}.`
      : `The watched folders ${names}${clusterSuffix} have ${contents}.`;
  return (
    <div style={{ overflowWrap: "anywhere" }}>
      <Note tone="warn" role="status" title={title}>
        {children}
      </Note>
    </div>
  );
}
