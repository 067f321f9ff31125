"use client";

import { useRouter } from "next/navigation";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { withoutTokens } from "#app/_client/without-tokens.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import { planPartialRestore } from "#app/(console)/_selection/index.ts";
import { formatAclTokenLabel } from "#core/engine/archive/names.ts";
import type { PartialRestore } from "#core/restore/partial/contract.ts";
import { warnedNamesMax } from "#core/restore/partial/names.ts";
import classes from "./partial-restores.module.css";

const title = "Tokens that become valid again";

/** Leaving a token out creates the new plan at once, so that the page never shows a choice that its plan doesn't have. */
export function TokensPanel({ row, token }: { row: PartialRestore; token: string }) {
  const router = useRouter();
  const selections = row.selections.flatMap((selection) =>
    "differences" in selection || "folder" in selection ? [] : [selection],
  );
  const plan = useActionAndRefresh(
    (accessorId: string) =>
      planPartialRestore({
        snapshotId: row.snapshotId,
        clusterId: row.clusterId ?? "",
        datacenter: row.datacenter,
        selections: withoutTokens(selections, [accessorId]),
        token: token || undefined,
      }),
    // The back button must not lead to the plan with the token.
    ({ id }) => router.replace(`/recoveries/${id}`),
  );
  const tokens = row.warnings.flatMap((warning) => warning.tokens ?? []);
  if (tokens.length === 0) return null;
  const isFromList = selections.length < row.selections.length;
  return (
    <Panel aria-label={title}>
      <PanelHeader
        title={title}
        sub={tokens.length < warnedNamesMax ? undefined : `The first ${warnedNamesMax}`}
      />
      <ul className={`lines ${classes.tokens}`}>
        {tokens.map(({ accessorId, description }) => (
          <li key={accessorId}>
            <KeyNameText text={formatAclTokenLabel(accessorId, description)} className="grow" />
            {!isFromList && (
              <GuardedButton
                permission="restore.run"
                scopes={[row]}
                size="xs"
                aria-label={`Leave out ${formatAclTokenLabel(accessorId, description)}`}
                reason={
                  withoutTokens(selections, [accessorId]).length === 0
                    ? "This token is the only item in the plan"
                    : null
                }
                loading={plan.isPending || plan.isSuccess}
                onClick={() => plan.mutate(accessorId)}
              >
                Leave out
              </GuardedButton>
            )}
          </li>
        ))}
      </ul>
      <div className={classes.more}>
        <p className="fs12 t3">
          {isFromList
            ? "To leave a token out, go back and deselect it in the list of differences."
            : "Leaving a token out opens a new plan without it."}
        </p>
        <ErrorNote title="Could not create the plan." error={plan.error} />
      </div>
    </Panel>
  );
}
