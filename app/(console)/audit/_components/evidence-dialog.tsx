"use client";

import { SegmentedControl, Textarea, TextInput } from "@mantine/core";
import { useState } from "react";
import { pickFieldErrors } from "#app/_client/forms/field-errors.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { type DatacenterChoice, DatacenterScopeSelect } from "#app/_ui/clusters/datacenter-select.tsx";
import { downloadAsFile } from "#app/_ui/controls/save-file.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { makeEvidence } from "../actions.ts";

const fields = ["from", "to"] as const;

type Props = DialogProps & { period: { from: string; to: string } };

/** The period and datacenter of the evidence report. */
export function EvidenceDialog({ period: atStart, ...common }: Props) {
  const [period, setPeriod] = useState(atStart);
  const [dc, setDc] = useState<DatacenterChoice | null>(null);
  const [reviewer, setReviewer] = useState("");
  const [note, setNote] = useState("");
  const [format, setFormat] = useState<"html" | "json">("html");
  const report = useActionAndRefresh(makeEvidence, ({ content, fileName }) => {
    downloadAsFile(content, fileName);
    common.onClose();
  });
  const errors = pickFieldErrors(report.error, fields);
  return (
    <ActionDialog
      {...common}
      title="Evidence report"
      act={report}
      verb="Save report"
      failed="Could not create the report."
      fields={fields}
      hint="The audit log records the checksum of the file."
      onAct={() =>
        report.mutate({
          ...period,
          ...dc,
          reviewer,
          note,
          format,
        })
      }
    >
      <p className="t2">
        The first page summarizes the period and lists any exceptions. The other pages cover backups, copies,
        drills, restores, losses, critical alerts and changes, and who could restore, delete or download
        snapshots.
      </p>
      {fields.map((name) => (
        <TextInput
          key={name}
          label={name === "from" ? "First day (UTC)" : "Last day"}
          placeholder="2026-12-31"
          value={period[name]}
          error={errors[name]}
          onChange={(event) => setPeriod({ ...period, [name]: event.currentTarget.value.trim() })}
        />
      ))}
      <DatacenterScopeSelect label="Datacenter" value={dc} onChange={setDc} />
      <TextInput
        label="Reviewer (optional)"
        value={reviewer}
        onChange={(event) => setReviewer(event.currentTarget.value)}
      />
      <Textarea
        label="Note (optional)"
        autosize
        minRows={2}
        value={note}
        onChange={(event) => setNote(event.currentTarget.value)}
      />
      <SegmentedControl
        aria-label="Format"
        value={format}
        onChange={(value) => setFormat(value === "json" ? "json" : "html")}
        data={[
          { value: "html", label: "HTML, to read and print" },
          { value: "json", label: "JSON" },
        ]}
      />
    </ActionDialog>
  );
}
