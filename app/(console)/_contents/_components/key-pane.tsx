"use client";
import { useQuery } from "@tanstack/react-query";
import { PaneBack } from "#app/_ui/layout/pane-back.tsx";
import panes from "#app/_ui/layout/two-panes.module.css";
import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import { formatKeyName } from "#app/_ui/values/key-name.tsx";
import { toSelectableKey } from "#app/(console)/_selection/index.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { KeyEntry } from "#core/inspect/contents/contract.ts";
import { formatNamespace } from "#core/inspect/contents/names.ts";
import { keyValueQuery } from "../queries.ts";
import css from "./keys.module.css";
import { SelectionHead } from "./selection-head.tsx";
import { StoredValue } from "./stored-value.tsx";
import type { ContentsUrl } from "./use-contents-url.ts";

type Props = {
  row: SnapshotDetail;
  keyId: string;
  /** From the list. A link can name a key that isn't listed yet, whose entry then comes with its value. */
  entry: KeyEntry | null;
  url: ContentsUrl;
};

/** The selected key with its value. */
export function KeyPane({ row, keyId, entry: listed, url }: Props) {
  const entry = useQuery({ ...keyValueQuery(row.id, keyId), enabled: false }).data?.entry ?? listed;
  return (
    <>
      <header className={panes.head}>
        <PaneBack label="Back to the keys" onClick={() => url.showKey(null)} />
        {entry !== null && <SelectionHead row={row} name={entry} choice={toSelectableKey(entry)} />}
      </header>
      <StoredValue
        id={row.id}
        keyId={keyId}
        scope={row}
        footer={
          entry && <EntryFacts entry={entry} onSession={(session) => url.showTable("session", session)} />
        }
      />
    </>
  );
}

function EntryFacts({ entry, onSession }: { entry: KeyEntry; onSession: (session: string) => void }) {
  return (
    <p className={css.facts}>
      {entry.namespace !== undefined && <span>{formatNamespace(entry)}</span>}
      <span>{formatBytes(entry.valueBytes)}</span>
      <span>ModifyIndex {formatNumber(entry.modifyIndex)}</span>
      <span>CreateIndex {formatNumber(entry.createIndex)}</span>
      <span>Flags {entry.flags}</span>
      {entry.lockIndex > 0 && <span>LockIndex {formatNumber(entry.lockIndex)}</span>}
      {entry.session !== "" && (
        <span>
          locked by{" "}
          <button type="button" className="link mono" onClick={() => onSession(entry.session)}>
            {formatKeyName(entry.session, 40)}
          </button>
        </span>
      )}
    </p>
  );
}
