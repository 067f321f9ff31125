"use client";

import { Checkbox } from "@mantine/core";
import { useState } from "react";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useAction, useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { validateReason } from "#app/_ui/restores/reason-field.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import type { NodeRepairPlan, RestoreDetail } from "#core/restore/full/contract.ts";
import { planNodeRepair, repairNodes } from "../../actions.ts";
import classes from "../restores.module.css";
import { RestoreReasonField } from "../review/restore-confirmation-fields.tsx";
import { useRunWhenTurnsTrue } from "../review/use-review.ts";
import { RejectedTokenNote } from "../tokens/rejected-token-note.tsx";
import { OneTimeToken } from "../tokens/token-action-dialog.tsx";

type Props = DialogProps & { row: RestoreDetail };

/** Lists the nodes first. If the saved token can't read them, the button tries again with the entered one. */
export function RepairNodesDialog({ row, ...common }: Props) {
  const [token, setToken] = useState("");
  const [reason, setReason] = useState("");
  const [endSessions, setEndSessions] = useState(false);
  const input = { id: row.id, token: token.trim() };
  // Not cached, because the input can contain a token.
  const list = useAction({ gcTime: 0, mutationFn: () => awaitActionData(planNodeRepair(input)) });
  useRunWhenTurnsTrue(true, list.mutate);
  const repair = useActionAndRefresh(repairNodes, common.onClose);
  const plan = list.data;
  const step =
    plan === undefined
      ? { act: list, verb: "List nodes", failed: "Could not list the nodes.", onAct: () => list.mutate() }
      : {
          act: repair,
          verb: `${formatButtonLabel(plan, endSessions)} in ${formatDatacenterLabel(row)}`,
          failed: "Could not repair the nodes.",
          blocked: explainRepairBlocker(plan, { reason, endSessions }),
          onAct: () => repair.mutate({ ...input, reason, endSessions }),
        };
  return (
    <ActionDialog {...common} {...step} title={`Repair nodes in ${formatDatacenterLabel(row)}`} size={560}>
      <RejectedTokenNote row={row} />
      {list.isPending && <SkeletonList rows={3} />}
      {plan !== undefined && <Nodes plan={plan} />}
      {plan !== undefined && plan.sessions.length > 0 && (
        <Sessions sessions={plan.sessions} checked={endSessions} onChange={setEndSessions} />
      )}
      <RestoreReasonField label="Reason" value={reason} onChange={setReason} />
      <OneTimeToken
        description="Only needed if the cluster's saved token lacks node:write, or session:write for sessions. Never stored."
        value={token}
        onChange={setToken}
      />
    </ActionDialog>
  );
}

function formatButtonLabel({ nodes, sessions }: NodeRepairPlan, endSessions: boolean): string {
  if (nodes.length > 0) return `Repair ${formatCountWithNoun(nodes.length, "node")}`;
  return endSessions ? `End ${formatCountWithNoun(sessions.length, "session")}` : "Repair nodes";
}

function explainRepairBlocker(
  { nodes }: NodeRepairPlan,
  draft: { reason: string; endSessions: boolean },
): string | null {
  if (nodes.length === 0 && !draft.endSessions) return "Nothing to repair";
  return validateReason(draft.reason);
}

function Nodes({ plan: { nodes, source } }: { plan: NodeRepairPlan }) {
  const checked = source === "preflight" ? "node that the preflight found" : "live node";
  if (nodes.length === 0) return <p className="t2">No {checked} has an old ID or address.</p>;
  return (
    <>
      <p className="t2">These nodes get their current IDs and addresses. Their services stay registered.</p>
      {source === "preflight" && (
        <Note tone="warn" title="The new addresses are from the preflight.">
          None of the cluster's addresses belongs to an agent of this datacenter, so Snapkeep can't ask for
          the live members.
        </Note>
      )}
      <div className={classes.repairList}>
        <DataTable
          label="Nodes to repair"
          density="compact"
          rows={nodes}
          rowKey={({ name }) => name}
          columns={[
            { head: "Node", className: "mono", cell: ({ name }) => name },
            { head: "In the catalog", className: "mono t3", cell: ({ oldAddress }) => oldAddress },
            {
              head: "New address",
              className: "mono",
              cell: ({ address, oldAddress }) => (address === oldAddress ? "unchanged" : address),
            },
          ]}
        />
      </div>
    </>
  );
}

type SessionsProps = {
  sessions: NodeRepairPlan["sessions"];
  checked: boolean;
  onChange: (on: boolean) => void;
};

function Sessions({ sessions, checked, onChange }: SessionsProps) {
  return (
    <div className="stack gap8">
      <Checkbox
        label={`End ${formatCountWithNoun(sessions.length, "session")} of the old hosts`}
        description="They have no TTL, so they keep their locks until someone ends them. Their locks are released 15 seconds after that."
        checked={checked}
        onChange={(event) => onChange(event.currentTarget.checked)}
      />
      <ul className={`stack fs12 t2 ${classes.sessions}`} aria-label="Sessions of the old hosts">
        {sessions.map(({ id, name, node, deletesKeys, locks }) => (
          <li key={id}>
            <span className="mono">{name === "" ? id : name}</span> on <span className="mono">{node}</span>{" "}
            {locks.length === 0 ? (
              "locks no keys"
            ) : (
              <>
                locks <span className="mono">{formatShortList(locks)}</span>
              </>
            )}
            .{deletesKeys && locks.length > 0 && <b className="c-bad"> Ending it deletes these keys.</b>}
          </li>
        ))}
      </ul>
    </div>
  );
}
