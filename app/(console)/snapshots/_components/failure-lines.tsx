"use client";

import { useRememberTokenRefusal } from "#app/_client/shared-data/token-refusals.ts";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { ErrorManualLink } from "#app/_ui/controls/manual-link.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { formatUtcTimeOfDay } from "#core/kernel/text/time-text.ts";
import classes from "./take/take.module.css";

/** The unchanged request and response, for copying into a ticket. */
export function FailureLines({ row }: { row: SnapshotDetail }) {
  useRememberTokenRefusal(row, row.failureCode === "consul_denied" ? row.takenAt : null);
  const [method, ...rest] = (row.requestLine ?? "").split(" ");
  const status = row.responseStatus === null ? "" : String(row.responseStatus);
  const when = [`${formatUtcTimeOfDay(row.takenAt)} UTC`, row.requestId].filter(Boolean).join(", ");
  const text = [row.requestLine, [status, row.failureText].filter(Boolean).join(" "), when]
    .filter(Boolean)
    .join("\n");
  return (
    <div className={classes.raw}>
      <pre>
        {row.requestLine !== null && (
          <>
            <span>{method}</span> {rest.join(" ")}
            {"\n"}
          </>
        )}
        {status !== "" && <span>{status} </span>}
        {row.failureText ?? "Unknown reason"}
        {"\n"}
        <span>{when}</span> <ErrorManualLink code={row.failureCode} />
      </pre>
      <CopyButton text={text} label="Copy error" />
    </div>
  );
}
