import { ManualLink } from "#app/_ui/controls/manual-link.tsx";
import { RestoreRequesterPanel } from "#app/_ui/restores/request-panel.tsx";
import { describeAcceptance, takeFirstSentence, WarningLine } from "#app/_ui/restores/warning-line.tsx";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import { formatAclTokenLabel } from "#core/engine/archive/names.ts";
import type { PartialRestoreDetail, PlanWarning } from "#core/restore/partial/contract.ts";
import { describeWhatUserApplied } from "../_lib/partial-restore-text.ts";
import { buildWarningDocsHref } from "../_lib/warning-docs.ts";
import { EventText } from "./event-text.tsx";
import classes from "./partial-restores.module.css";

/** These name tokens or ACL records, or say that the data is from another cluster. */
const openWarnings: readonly PlanWarning["name"][] = [
  "deleted_tokens",
  "changed_acls",
  "token",
  "links",
  "same_cluster",
  "origin",
];

/** Who requested or applied a plan, and why. Each later event follows with its own user, time and reason. */
export function PlanRequestPanel({ row }: { row: PartialRestoreDetail }) {
  const { request } = row;
  if (request === null) {
    if (row.appliedAt === null) return null;
    return (
      <RestoreRequesterPanel
        byName={row.byName}
        action={describeWhatUserApplied(row)}
        at={row.appliedAt}
        reason={row.reason}
      >
        <Events row={row} />
      </RestoreRequesterPanel>
    );
  }
  const { byName, isOwn, at, reason, accepted } = request;
  return (
    <RestoreRequesterPanel
      byName={byName}
      isOwn={isOwn}
      action="requested this restore"
      at={at}
      reason={reason}
    >
      {accepted !== null && row.warnings.length > 0 && (
        <ul className="lines" aria-label="Warnings">
          {row.warnings.map((warning) => (
            <Warning
              key={warning.name}
              warning={warning}
              byName={byName}
              isAccepted={accepted.includes(warning.name)}
            />
          ))}
        </ul>
      )}
      <Events row={row} />
    </RestoreRequesterPanel>
  );
}

type WarningProps = { warning: PlanWarning; byName: string; isAccepted: boolean };

function Warning({
  warning: { name, title, detail, todo, accept, tokens = [] },
  byName,
  isAccepted,
}: WarningProps) {
  return (
    <WarningLine
      title={title}
      fact={takeFirstSentence(detail)}
      note={describeAcceptance(isAccepted, byName)}
      startsOpen={!isAccepted || openWarnings.includes(name)}
    >
      <p>
        {detail} {todo} <ManualLink href={buildWarningDocsHref(name)} about={title} />
      </p>
      {tokens.length > 0 && (
        <ul className={classes.notes} aria-label="Tokens that become valid again">
          {tokens.map(({ accessorId, description }) => (
            <li key={accessorId}>
              <KeyNameText text={formatAclTokenLabel(accessorId, description)} className={classes.label} />
            </li>
          ))}
        </ul>
      )}
      {isAccepted && <p>Accepted: “{accept}.”</p>}
    </WarningLine>
  );
}

function Events({ row: { request, undos, state } }: { row: PartialRestoreDetail }) {
  if (undos.length === 0 && (request === null || request.state === "waiting")) return null;
  return (
    <ul className="lines t2" aria-label="Later events">
      {request?.state === "expired" && <li>Nobody approved it in time.</li>}
      {request?.decision && (
        <li>
          <EventText verb={request.state === "approved" ? "Approved" : "Declined"} event={request.decision} />
        </li>
      )}
      {undos.map((undo) => (
        <li key={undo.at}>
          <EventText
            verb={state === "undone" && undo === undos.at(-1) ? "Undone" : "Undo started"}
            event={undo}
          />
        </li>
      ))}
    </ul>
  );
}
