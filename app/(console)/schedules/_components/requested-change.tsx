"use client";
import { type UseQueryResult, useQuery } from "@tanstack/react-query";
import { copyRetentionPreviewQuery } from "#app/_client/shared-data/copy-queries.ts";
import { FactList } from "#app/_ui/layout/facts.tsx";
import type { RetentionEffect } from "#core/backup/retention/contract.ts";
import { isSecretChange } from "#core/kernel/operations/field-edits.ts";
import type { ShownChange } from "#core/platform/approvals/contract.ts";
import { describeRequestedDeletions, formatSettingName, formatSettingValue } from "../_lib/request-text.ts";
import { retentionPreviewQuery } from "../queries.ts";
import css from "./requested-change.module.css";

/** What an approver agrees to: each field that changes, and what would be deleted if they approved now. */
export function RequestedChange({ change: { fields, snapshotRules, copyRules } }: { change: ShownChange }) {
  return (
    <>
      {snapshotRules.map((scopeRules) => (
        <SnapshotDeletions key={scopeRules.datacenter} {...scopeRules} />
      ))}
      {copyRules.map((destinationRules) => (
        <CopyDeletions key={destinationRules.destinationId} {...destinationRules} />
      ))}
      {fields.length > 0 && (
        <FactList
          className={css.fields}
          align="left"
          facts={fields.map(({ field, before, after }) => ({
            key: field,
            label: formatSettingName(field),
            value: isSecretChange(before, after) ? (
              <span className="med">changed</span>
            ) : (
              <>
                <bdi className="t2">{formatSettingValue(field, before)}</bdi> →{" "}
                <bdi className="med">{formatSettingValue(field, after)}</bdi>
              </>
            ),
          }))}
        />
      )}
    </>
  );
}

function SnapshotDeletions({ rules, ...scope }: ShownChange["snapshotRules"][number]) {
  const preview = useQuery({
    ...retentionPreviewQuery(scope, rules),
    select: ({ now, expiring }) => ({ ...now, expiring }),
  });
  return <Deletions preview={preview} words={["snapshot", "snapshots"]} />;
}

function CopyDeletions({ destinationId, rules, outliveDays }: ShownChange["copyRules"][number]) {
  const preview = useQuery(copyRetentionPreviewQuery(destinationId, rules ?? { outliveDays }));
  return <Deletions preview={preview} words={["copy", "copies"]} />;
}

type DeletionsProps = { preview: UseQueryResult<RetentionEffect>; words: [one: string, several: string] };

function Deletions({ preview: { data, error }, words }: DeletionsProps) {
  const waitText =
    error === null
      ? `Counting the ${words[1]} that this would delete…`
      : `Could not count the ${words[1]} that this would delete. ${error.message}`;
  return <p className="med">{data === undefined ? waitText : describeRequestedDeletions(data, words)}</p>;
}
