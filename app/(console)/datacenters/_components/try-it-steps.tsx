"use client";

import { useInfiniteQuery } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import type { ReactNode } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { buildTimelineHref } from "#app/_client/url/datacenter-url.ts";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { createFailureToastHandler } from "#app/_ui/status/failure-toast.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { Permission } from "#core/kernel/operations/permission.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DatacenterAction, DatacenterStatusView } from "#core/monitoring/datacenters/contract.ts";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import { openUploadDialog } from "../../snapshots/index.ts";
import { planPart } from "../actions.ts";
import { timelineQuery } from "../queries.ts";
import { isLossKind } from "./fleet/alert-lines.ts";
import css from "./try-it.module.css";

type Loss = { headline: string; action: Extract<DatacenterAction, { kind: "restorePart" }> };
type Commands = Record<"remove" | "save" | "pause" | "resume", string>;

/** The loss that a status reports, if its main button restores it. */
export const findRestorableLoss = ({
  kind,
  headline,
  actions: [action],
}: DatacenterStatusView): Loss | null =>
  isLossKind(kind) && action?.kind === "restorePart" ? { headline, action } : null;

const aboutTheWeek = "The demo has a week of sample data.";
/** The key that the last deploy of the demo's story overwrites. */
const overwrittenKey = "checkout/config.yaml";
/** The note of the snapshot that shows the story's deploy to shop/. */
const deployNote = "after deploy 411";

/** A step only links to what the user's role allows. */
export function renderDemoSteps(
  dc: Datacenter,
  loss: Loss | null,
  commands: Commands,
  may: (permission: Permission) => boolean,
): ReactNode[] {
  const toDatacenter = <StepLink href={buildDatacenterHref(dc)}>{dc.datacenter}</StepLink>;
  return [
    <>
      <p>
        {aboutTheWeek}{" "}
        {loss === null ? "Step 6 deletes a folder for you to restore." : `At its end, ${loss.headline}.`}
      </p>
      {loss !== null && <RestoreButton dc={dc} action={loss.action} />}
    </>,
    <p key="overwritten">
      A deploy overwrote a timeout in{" "}
      <StepLink href={buildTimelineHref(dc, { key: overwrittenKey })}>{overwrittenKey}</StepLink>.{" "}
      {may("restore.run")
        ? "Find the changed line in its history, and restore the version before."
        : "Sign in as admin to see the line and restore it."}
    </p>,
    <p key="deploy">
      Deploy 411 overwrote three keys in shop/, and a hotfix corrected one.{" "}
      {may("restore.run") ? (
        <>
          Open <DeployLink dc={dc}>its row</DeployLink>, and then “Review and undo…”. The hotfix stays.
        </>
      ) : (
        "Sign in as admin to undo the deploy."
      )}
    </p>,
    <p key="folder">
      A team sees what happened to its folder in the{" "}
      <StepLink href={buildTimelineHref(dc, { key: "shop/", since: "7d" })}>history of shop/</StepLink>.{" "}
      {may("folder.restore")
        ? "Select a step to see its values, or revert the folder to it."
        : "Sign in as admin to see the values and revert the folder."}
    </p>,
    <p key="week">
      {aboutTheWeek} See it in the <StepLink href="/snapshots">history</StepLink> and the{" "}
      <StepLink href="/drills">drills</StepLink>.{" "}
      {may("audit.read") ? (
        <>
          The <StepLink href="/audit">audit log</StepLink> shows who did what.
        </>
      ) : (
        "Sign in as admin to read the audit log."
      )}
    </p>,
    <>
      <p>Delete a folder, and {toDatacenter} offers to restore it. The alert takes a few minutes.</p>
      <Command text={commands.remove} label="Copy the command that deletes a folder" />
    </>,
    <>
      <p>
        Save a snapshot with curl, and{" "}
        {may("snapshot.upload") ? (
          <Link className="link" href="/snapshots" onClick={openUploadDialog}>
            upload it
          </Link>
        ) : (
          "sign in as admin to upload it"
        )}
        .
      </p>
      <Command text={commands.save} label="Copy the command that saves an archive" />
    </>,
    <>
      <p>Pause two servers, and {toDatacenter} loses its leader. The alert takes a few minutes.</p>
      <Command text={commands.pause} label="Copy the command that pauses two servers" />
      <p className="nowrap">Resume them:</p>
      <Command text={commands.resume} label="Copy the command that resumes them" />
    </>,
  ];
}

function StepLink({ href, children }: { href: string; children: ReactNode }) {
  return (
    <Link className="link" href={href}>
      {children}
    </Link>
  );
}

/** Until the row is known, it leads to the week's timeline. */
function DeployLink({ dc, children }: { dc: Datacenter; children: ReactNode }) {
  const url = { since: "7d", only: null, key: "" } as const;
  const { data } = useInfiniteQuery(timelineQuery(dc, url, useTimeFormatters().timeZone));
  const rows = data?.pages.flatMap((page) => page.rows);
  const id = rows?.find(({ snapshot }) => snapshot?.note === deployNote)?.id ?? null;
  return <StepLink href={buildTimelineHref(dc, { ...url, snapshot: id, row: id })}>{children}</StepLink>;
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
  const plan = useActionAndRefresh(planPart, ({ id }) =>
    router.push(`/recoveries/${id}?reason=Trying+the+demo`),
  );
  const onError = createFailureToastHandler("Could not create the plan");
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
