"use client";

import { InputBase, Switch, TextInput } from "@mantine/core";
import { IconCheck } from "@tabler/icons-react";
import type { Ref } from "react";
import { Note } from "#app/_ui/status/note.tsx";
import { formatBytes, formatDuration } from "#app/_ui/text/format.ts";
import type { WithoutSafety } from "#core/restore/full/contract.ts";
import { reasonCharsMax } from "#core/restore/full/names.ts";
import type { ActDraft } from "../_lib/confirm-draft.ts";
import { OwnTokens } from "./own-tokens.tsx";
import classes from "./restores.module.css";

type Change = { draft: ActDraft; onChange: (draft: ActDraft) => void };
type SafetyProps = Change & {
  name: string;
  lastBytes: number | null;
  lastMs: number | null;
  /** undefined: not known yet. */
  without: WithoutSafety | undefined;
};

/**
 * A switch only if no safety snapshot can be taken. To turn it off, the user gives a reason. A warning says first what would
 * be lost.
 */
export function SafetyField({ draft, onChange, name, lastBytes, lastMs, without }: SafetyProps) {
  const like = [
    lastBytes === null ? "" : `About ${formatBytes(lastBytes)}`,
    lastMs === null ? "" : formatDuration(lastMs),
  ].filter((part) => part !== "");
  const mayLeaveOut = without?.allowed ?? false;
  const description = `A consistent, verified and pinned snapshot of the current state. ${like.length === 0 ? "" : `${like.join(", ")}. `}If it fails, the restore doesn't start.`;
  // A user who turned it off can always turn it on again.
  if (draft.safety && !mayLeaveOut)
    return (
      <div>
        <b className="med">Snapkeep takes a safety snapshot first</b>
        <p className="fs12 t3">{description}</p>
      </div>
    );
  return (
    <div className="stack" style={{ gap: 10 }}>
      <Switch
        label={<b className="med">Take a safety snapshot first</b>}
        description={description}
        checked={draft.safety}
        onChange={(event) => onChange({ ...draft, safety: event.currentTarget.checked })}
      />
      {draft.safety && (
        <Note tone="warn" title={without?.why ?? ""}>
          You can skip it if you give a reason.
        </Note>
      )}
      {!draft.safety && (
        <>
          <Note tone="bad" role="status" title={`The current data in ${name} will be lost permanently.`}>
            You can't roll back without a safety snapshot. Continue only if no snapshot can be taken.
          </Note>
          <Why
            label="Reason for skipping the safety snapshot"
            value={draft.withoutSafetyReason}
            onChange={(withoutSafetyReason) => onChange({ ...draft, withoutSafetyReason })}
          />
        </>
      )}
    </div>
  );
}

type ReasonRef = Ref<HTMLTextAreaElement> | undefined;
type WhyProps = { ref?: ReasonRef; label: string; value: string; onChange: (value: string) => void };

/** Without Mantine's Textarea, which loads code for automatic resizing. */
export function Why({ ref, label, value, onChange }: WhyProps) {
  return (
    <InputBase
      component="textarea"
      multiline
      ref={ref}
      className={classes.why}
      rows={2}
      label={label}
      description="Saved in the audit log."
      maxLength={reasonCharsMax}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  );
}

type FieldsProps = Change & { name: string; blocked: boolean; reasonRef?: ReasonRef };

/** The reason, the ACL tokens for this restore, and the name to type as confirmation. */
export function ActFields({ draft, onChange, name, blocked, reasonRef }: FieldsProps) {
  return (
    <>
      <Why
        label="Reason"
        ref={reasonRef}
        value={draft.reason}
        onChange={(reason) => onChange({ ...draft, reason })}
      />
      <OwnTokens
        token={draft.token}
        tokenAfter={draft.tokenAfter}
        onChange={(tokens) => onChange({ ...draft, ...tokens })}
      />
      <TypedName
        name={name}
        value={draft.typed}
        blocked={blocked}
        onChange={(typed) => onChange({ ...draft, typed })}
      />
    </>
  );
}

type TypedProps = { name: string; value: string; blocked: boolean; onChange: (value: string) => void };

function TypedName({ name, value, blocked, onChange }: TypedProps) {
  const matches = name !== "" && value.trim() === name;
  return (
    <TextInput
      className={classes.typed}
      data-ok={matches || undefined}
      label={
        <>
          Type <span className="mono">{name === "" ? "the datacenter" : name}</span> to confirm
        </>
      }
      size="md"
      value={value}
      disabled={name === "" || blocked}
      placeholder={blocked ? "Resolve blockers first" : ""}
      autoComplete="off"
      spellCheck={false}
      rightSection={matches ? <IconCheck className="c-good" role="img" aria-label="Matches" /> : null}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  );
}
