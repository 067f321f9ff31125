"use client";
import { Button } from "@mantine/core";
import { IconLoader2 } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useCan } from "#app/_client/session/use-viewer.ts";
import panes from "#app/_ui/layout/two-panes.module.css";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { ValueView } from "#app/_ui/values/value-view.tsx";
import type { KeyValue } from "#core/inspect/contents/contract.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { revealValue } from "../actions.ts";
import { keyValueQuery } from "../queries.ts";
import { useHasElapsed } from "./use-has-elapsed.ts";

type InSnapshot = { id: string; value: KeyValue };
type Props = {
  id: string;
  keyId: string;
  scope: Scope;
  /** The same key in another snapshot, to mark what has changed since. */
  earlier?: InSnapshot;
  footer: ReactNode;
};

/** Reads a key's value from a snapshot, if the user has the permission. */
export function StoredValue({ id, keyId, scope, earlier, footer }: Props) {
  const permission = useCan("snapshot.values", scope);
  const {
    data: value,
    error,
    refetch,
  } = useQuery({ ...keyValueQuery(id, keyId), enabled: permission.allowed });
  if (value !== undefined) {
    return (
      <ValueView
        name={value.entry.text}
        values={{ before: earlier?.value ?? null, after: value }}
        layout="whole"
        footer={footer}
        scopes={[scope]}
        onReveal={async (reason) => ({
          after: await fetchRevealedValue({ id, value }, reason),
          before: earlier === undefined ? null : await fetchRevealedValue(earlier, reason),
        })}
      />
    );
  }
  if (permission.allowed && error === null) return <Reading />;
  return (
    <>
      <div className={`grow ${panes.message}`}>
        {permission.allowed ? (
          <ErrorNote title="Could not load the value." error={error}>
            <Button size="xs" onClick={() => void refetch()}>
              Try again
            </Button>
          </ErrorNote>
        ) : (
          <Note>{`${permission.reason} to view values.`}</Note>
        )}
      </div>
      <div className={`t3 fs12 ${panes.message}`}>{footer}</div>
    </>
  );
}

async function fetchRevealedValue({ id, value: { entry } }: InSnapshot, reason: string): Promise<KeyValue> {
  const revealed = await awaitActionData(revealValue({ id, keyId: entry.keyId, reason }));
  return { entry, value: { state: "open", ...revealed } };
}

function Reading() {
  const isLate = useHasElapsed(300);
  return (
    <p className={`row t2 fs12 ${panes.message}`} role="status">
      {isLate && (
        <>
          <IconLoader2 size={14} className="spin" aria-hidden />
          Reading the value from the archive. This can take a few seconds for a large archive.
        </>
      )}
    </p>
  );
}
