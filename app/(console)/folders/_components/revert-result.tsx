import { Note } from "#app/_ui/status/note.tsx";
import type { FolderRevert } from "#core/restore/folders/contract.ts";
import { countWrites } from "#core/restore/partial/names.ts";
import type { RevertRow } from "../_lib/use-key-choice.ts";
import { isRevertRunning } from "../queries.ts";
import { formatKeyNames, LeftOutKeys, RevertKeys, RevertPlan } from "./revert-plan.tsx";

const doneWords = { create: "Created", update: "Written", unchanged: "Kept", delete: "Deleted" };

function describeRowResult({ action, result }: RevertRow): string {
  if (result === "applied") return doneWords[action];
  if (result === "matched") return `${doneWords[action]} by someone else`;
  if (result === "refused") return "Rejected by Consul";
  return result === "unknown" ? "Unknown" : "Kept";
}

/** A revert that the user can't apply now. @param offeredRows include the keys that the user has deselected. */
export function RevertResult({
  revert,
  offeredRows,
}: {
  revert: FolderRevert;
  offeredRows: readonly RevertRow[];
}) {
  const { state, requestState, outcomeText, counts, leftOut, causeText } = revert;
  if (isRevertRunning(revert))
    return (
      <Note tone="run" role="status">
        {state === "planning"
          ? "Comparing the snapshot with Consul. Nothing is written."
          : "Writing the keys…"}
      </Note>
    );
  if (state === "planned")
    return requestState === "waiting" ? (
      <>
        <Note tone="warn" role="status" title="Waiting for approval.">
          Nothing is written until a restorer approves it. You can close this dialog.
        </Note>
        <RevertPlan revert={revert} writeCount={countWrites(counts)} />
      </>
    ) : (
      <>
        <Note role="status" title="There is nothing to write.">
          {leftOut.count > 0 && "Only whole keys are undone, so that would also undo their later changes. "}
          {causeText}
        </Note>
        <LeftOutKeys revert={revert} />
      </>
    );
  if (state === "failed")
    return (
      <Note tone="bad" role="alert" title="The revert failed.">
        {outcomeText}
      </Note>
    );
  if (state !== "applied" && state !== "partial" && state !== "interrupted")
    return (
      <Note tone="warn" role="alert" title="A restorer has begun to undo this revert.">
        {outcomeText} The history shows what the folder has now.
      </Note>
    );
  const rows = [...new Map([...offeredRows, ...revert.rows].map((row) => [row.keyId, row])).values()];
  return (
    <>
      <Outcome revert={revert} />
      {rows.length > 0 && (
        <RevertKeys revert={revert} label="Result for each key" rows={rows} describeRow={describeRowResult} />
      )}
      <LeftOutKeys revert={revert} />
    </>
  );
}

/** Only the comparison after its writes makes a revert green. */
function Outcome({ revert: { state, outcomeText, missing, causeText } }: { revert: FolderRevert }) {
  if (state === "applied")
    return (
      <Note tone="good" role="alert" title="The keys were reverted.">
        {outcomeText}
      </Note>
    );
  if (state === "interrupted")
    return (
      <Note tone="warn" role="alert" title="The revert was interrupted.">
        {outcomeText} The history shows what the folder has now.
      </Note>
    );
  return (
    <Note tone="warn" role="alert" title="Not all keys were reverted.">
      {missing.count > 0 && `Different from the snapshot: ${formatKeyNames(missing)}. `}
      {causeText ?? "Someone may have written these values on purpose. The history shows them."}
    </Note>
  );
}
