import { Note } from "#app/_ui/status/note.tsx";
import type { FolderRevert } from "#core/restore/folders/contract.ts";
import { isRevertRunning } from "../queries.ts";
import { formatKeyNames, RevertPlan } from "./revert-plan.tsx";

/** A revert that the user can't apply now. Only the comparison after its writes makes it green. */
export function RevertResult({ revert }: { revert: FolderRevert }) {
  const { state, requestState, outcomeText, missing } = revert;
  if (isRevertRunning(revert))
    return (
      <Note tone="run" role="status">
        {state === "planning"
          ? "Comparing the snapshot with Consul. Nothing is written."
          : "Writing the keys…"}
      </Note>
    );
  if (state === "planned")
    return (
      <>
        {requestState === "waiting" ? (
          <Note tone="warn" role="status" title="Waiting for approval.">
            Nothing is written until a restorer approves it. You can close this dialog.
          </Note>
        ) : (
          <Note role="status" title="There is nothing to write." />
        )}
        <RevertPlan revert={revert} />
      </>
    );
  if (state === "applied")
    return (
      <Note tone="good" role="alert" title="The keys were reverted.">
        {outcomeText}
      </Note>
    );
  if (state === "partial")
    return (
      <Note tone="warn" role="alert" title={outcomeText}>
        {formatKeyNames(missing)}. Check whether something still writes to the folder, then revert it again.
      </Note>
    );
  if (state === "failed")
    return (
      <Note tone="bad" role="alert" title="The revert failed.">
        {outcomeText}
      </Note>
    );
  return (
    <Note
      tone="warn"
      role="alert"
      title={
        state === "interrupted" ? "The revert was interrupted." : "A restorer has begun to undo this revert."
      }
    >
      {outcomeText} The history shows what the folder has now.
    </Note>
  );
}
