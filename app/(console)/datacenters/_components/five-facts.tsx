"use client";

import { Button } from "@mantine/core";
import { useRouter } from "next/navigation";
import { lazy } from "react";
import { useAction } from "#app/_client/use-action.ts";
import { useCan } from "#app/_client/use-viewer.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { StateIcon } from "#app/_ui/status/state-text.tsx";
import { Ago } from "#app/_ui/text/time.tsx";
import type { Datacenter } from "#core/kernel/permission.ts";
import type { DatacenterRow, Fact } from "#core/monitoring/datacenters/contract.ts";
import { stateOfFact } from "../_lib/tones.ts";
import { markNeeded, runDrill } from "../actions.ts";
import { failing, looks } from "./action-button.tsx";
import css from "./verdict.module.css";

const NotNeededDialog = lazy(() =>
  import("./not-needed-dialog.tsx").then((module) => ({ default: module.NotNeededDialog })),
);

/** Where each fact is set up. */
const pages: Record<Fact["name"], string> = {
  schedule: "/schedules",
  copy: "/destinations",
  retention: "/schedules",
  drill: "/drills",
  notified: "/alerts",
};

/** The five facts about protection. A gap shows its action, and an administrator can mark it as not needed. */
export function FiveFacts({ row }: { row: DatacenterRow }) {
  const { clusterId, datacenter } = row;
  const mayMark = useCan("cluster.manage", { clusterId, datacenter: null }).allowed;
  const dialog = useDialog<Fact>();
  const unmark = useAction(markNeeded);
  return (
    <Panel className={css.factsPanel} aria-label="Protection">
      <ul className={css.facts}>
        {row.facts.map((fact) => (
          <li key={fact.name} data-state={fact.state}>
            <StateIcon state={stateOfFact[fact.state]} />
            <b className="med">
              {fact.state === "ok" ? <Link href={pages[fact.name]}>{fact.title}</Link> : fact.title}
            </b>
            <div className={css.more}>
              <Detail fact={fact} />
              {fact.state === "gap" && fact.action !== null && (
                <GapButton action={fact.action} dc={{ clusterId, datacenter }} />
              )}
              {mayMark && fact.state !== "ok" && (
                <Button
                  {...looks.link}
                  data-quiet
                  onClick={() =>
                    fact.state === "gap" ? dialog.open(fact) : unmark.mutate({ clusterId, fact: fact.name })
                  }
                >
                  {fact.state === "gap" ? "Not needed…" : "Count as a gap"}
                </Button>
              )}
            </div>
          </li>
        ))}
      </ul>
      {unmark.isError && <ErrorNote title="Could not remove the mark." error={unmark.error} />}
      <DialogSlot dialog={dialog}>
        {(common, fact) => <NotNeededDialog {...common} fact={fact} row={row} />}
      </DialogSlot>
    </Panel>
  );
}

function Detail({ fact: { detail, at, notNeeded } }: { fact: Fact }) {
  if (notNeeded !== null)
    return <span title={`${notNeeded.byName}: ${notNeeded.reason || "no reason given"}`}>Not needed</span>;
  if (detail === "" && at === null) return null;
  return (
    <span>
      {detail}
      {detail !== "" && at !== null && ", "}
      {at !== null && <Ago at={at} suffix=" ago" />}
    </span>
  );
}

/** A drill starts without confirmation, because it touches no cluster. */
function GapButton({ action, dc }: { action: NonNullable<Fact["action"]>; dc: Datacenter }) {
  const router = useRouter();
  const drill = useAction(runDrill, ({ id }) => router.push(`/drills/${id}`));
  const common = { ...looks.link, permission: action.permission, scopes: [dc], children: action.label };
  if (action.kind === "link") return <GuardedButton {...common} href={action.href} />;
  const run = () => drill.mutate({ snapshotId: action.snapshotId }, failing("Could not start the drill"));
  return <GuardedButton {...common} loading={drill.isPending} onClick={run} />;
}
