"use client";

import { useRouter } from "next/navigation";
import type { ReactNode } from "react";
import { useAction } from "#app/_client/use-action.ts";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { sayFailed } from "#app/_ui/status/say-failed.ts";
import type { Datacenter } from "#core/kernel/scope.ts";
import type { DatacenterAction, DatacenterVerdict } from "#core/monitoring/datacenters/contract.ts";
import { datacenterHref } from "#core/platform/clusters/names.ts";
import { openUpload } from "../../snapshots/index.ts";
import { planPart } from "../actions.ts";
import { isLoss } from "./fleet/alert-lines.ts";
import css from "./try-it.module.css";

type Loss = { headline: string; action: Extract<DatacenterAction, { kind: "restorePart" }> };
type Commands = Record<"remove" | "save" | "pause" | "resume", string>;

/** The loss that a status reports, if its main button restores it. */
export const lossOf = ({ kind, headline, actions: [action] }: DatacenterVerdict): Loss | null =>
  isLoss(kind) && action?.kind === "restorePart" ? { headline, action } : null;

const aboutTheWeek = "The demo's week really happened, on a clock that jumps.";

export function stepsToTry(dc: Datacenter, loss: Loss | null, commands: Commands): ReactNode[] {
  const toDatacenter = <To href={datacenterHref(dc)}>{dc.datacenter}</To>;
  return [
    <>
      <p>
        {aboutTheWeek}{" "}
        {loss === null ? "Step 3 deletes a folder for you to restore." : `Then ${loss.headline}.`}
      </p>
      {loss !== null && <RestoreButton dc={dc} action={loss.action} />}
    </>,
    <p key="week">
      {aboutTheWeek} See it in the <To href="/snapshots">history</To>, the <To href="/drills">drills</To> and
      the <To href="/audit">audit log</To>.
    </p>,
    <>
      <p>Delete a folder yourself. Within a minute, {toDatacenter} offers to restore it.</p>
      <Command text={commands.remove} label="Copy the command that deletes a folder" />
    </>,
    <>
      <p>
        Save a snapshot with curl, and{" "}
        <Link className="link" href="/snapshots" onClick={openUpload}>
          upload it
        </Link>
        .
      </p>
      <Command text={commands.save} label="Copy the command that saves an archive" />
    </>,
    <>
      <p>Pause two servers, and watch {toDatacenter} lose its leader:</p>
      <Command text={commands.pause} label="Copy the command that pauses two servers" />
      <p>Then resume them:</p>
      <Command text={commands.resume} label="Copy the command that resumes them" />
    </>,
  ];
}

function To({ href, children }: { href: string; children: ReactNode }) {
  return (
    <Link className="link" href={href}>
      {children}
    </Link>
  );
}

function Command({ text, label }: { text: string; label: string }) {
  return (
    <div className={css.command}>
      <code title={text}>{text}</code>
      <CopyButton text={text} label={label} />
    </div>
  );
}

/** Opens the same plan as the status's main button, with a reason filled in. */
function RestoreButton({
  dc,
  action: { snapshotId, selections },
}: {
  dc: Datacenter;
  action: Loss["action"];
}) {
  const router = useRouter();
  const plan = useAction(planPart, ({ id }) => router.push(`/recoveries/${id}?reason=Trying+the+demo`));
  const onError = sayFailed("Could not create the plan");
  return (
    <GuardedButton
      size="xs"
      permission="restore.run"
      scopes={[dc]}
      loading={plan.isPending}
      onClick={() => plan.mutate({ ...dc, snapshotId, selections }, { onError })}
    >
      Restore it…
    </GuardedButton>
  );
}
