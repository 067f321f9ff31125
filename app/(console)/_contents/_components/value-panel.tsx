"use client";
import { ActionIcon } from "@mantine/core";
import { IconArrowsMaximize, IconArrowsMinimize, IconLoader2, IconX } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { unwrapped } from "#app/_client/action-result.ts";
import { useSnapshotScope } from "#app/_client/use-snapshot-scope.ts";
import { useCan } from "#app/_client/use-viewer.ts";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import { KeyName, keyWords } from "#app/_ui/values/key-name.tsx";
import { ValueView } from "#app/_ui/values/value-view.tsx";
import type { KeyEntry, KeyValue } from "#core/inspect/contents/contract.ts";
import { namespaceWords } from "#core/inspect/contents/names.ts";
import { revealValue } from "../actions.ts";
import { keyValueQuery } from "../queries.ts";
import css from "./keys.module.css";
import { useLater } from "./use-later.ts";

type Props = {
  id: string;
  keyId: string;
  /** The key's data from the list, until the value is loaded or if the user can't read values. */
  entry: KeyEntry | null;
  wide: boolean;
  onWide: (wide: boolean) => void;
  onClose: () => void;
  onSession: (session: string) => void;
};

/** A key with its value, if the user has the permission to read it. */
export function ValuePanel({ id, keyId, entry: listed, wide, onWide, onClose, onSession }: Props) {
  const verdict = useCan("snapshot.values", useSnapshotScope(id));
  const query = useQuery({ ...keyValueQuery(id, keyId), enabled: verdict.allowed });
  const entry = query.data?.entry ?? listed;
  return (
    <section className={css.value} aria-label="Value">
      <div className={css.valueHead}>
        <span className={`${css.name} grow`}>
          {entry === null ? (
            <span className="t3">Key</span>
          ) : (
            <KeyName
              text={entry.text}
              isUtf8={entry.isUtf8}
              charsMax={wide ? 300 : 160}
              className={css.key}
            />
          )}
        </span>
        <span className={css.valueActs}>
          {entry !== null && <CopyButton text={entry.text} label="Copy key" />}
          <ActionIcon
            variant="ghost"
            size="xs"
            className="from-768"
            aria-label={wide ? "Show beside the list" : "Expand to full width"}
            title={wide ? "Show beside the list" : "Expand to full width"}
            aria-pressed={wide}
            onClick={() => onWide(!wide)}
          >
            {wide ? (
              <IconArrowsMinimize size={14} aria-hidden />
            ) : (
              <IconArrowsMaximize size={14} aria-hidden />
            )}
          </ActionIcon>
          <ActionIcon
            variant="ghost"
            size="xs"
            aria-label="Close value"
            title="Close value"
            onClick={onClose}
          >
            <IconX size={14} aria-hidden />
          </ActionIcon>
        </span>
      </div>
      {entry !== null && <EntryFacts entry={entry} onSession={onSession} />}
      {!verdict.allowed && <Note>{`${verdict.reason} to view values.`}</Note>}
      {verdict.allowed && query.isPending && <Reading />}
      {verdict.allowed && query.data === undefined && query.isError && (
        <ErrorNote title="Could not load the value." error={query.error}>
          <button type="button" className="link" onClick={() => void query.refetch()}>
            Try again
          </button>
        </ErrorNote>
      )}
      {query.data !== undefined && <Value id={id} keyId={keyId} value={query.data} />}
    </section>
  );
}

function EntryFacts({ entry, onSession }: { entry: KeyEntry; onSession: (session: string) => void }) {
  return (
    <p className={css.facts}>
      {entry.namespace !== undefined && <span>{namespaceWords(entry)}</span>}
      <span>{formatBytes(entry.valueBytes)}</span>
      <span>ModifyIndex {formatNumber(entry.modifyIndex)}</span>
      <span>CreateIndex {formatNumber(entry.createIndex)}</span>
      <span>Flags {entry.flags}</span>
      {entry.lockIndex > 0 && <span>LockIndex {formatNumber(entry.lockIndex)}</span>}
      {entry.session !== "" && (
        <span>
          locked by{" "}
          <button type="button" className="link mono" onClick={() => onSession(entry.session)}>
            {keyWords(entry.session, 40)}
          </button>
        </span>
      )}
    </p>
  );
}

function Reading() {
  const late = useLater(300);
  return (
    <p className={css.reading} role="status">
      {late && (
        <>
          <IconLoader2 size={14} className="spin" aria-hidden />
          Reading the value from the archive. This can take a few seconds for a large archive.
        </>
      )}
    </p>
  );
}

function Value({ id, keyId, value }: { id: string; keyId: string; value: KeyValue }) {
  const scope = useSnapshotScope(id);
  return (
    <ValueView
      name={value.entry.text}
      values={{ before: null, after: value }}
      layout="whole"
      scopes={scope === undefined ? [] : [scope]}
      onReveal={async (reason) => ({
        before: null,
        after: {
          ...value,
          value: { state: "open", ...(await unwrapped(revealValue({ id, keyId, reason }))) },
        },
      })}
    />
  );
}
