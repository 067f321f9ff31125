"use client";
import { type UseQueryResult, useQuery } from "@tanstack/react-query";
import { copyRetentionPreviewQuery, removableArchivesQuery } from "#app/_client/shared-data/copy-queries.ts";
import { FactList } from "#app/_ui/layout/facts.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import type { RetentionEffect } from "#core/backup/retention/contract.ts";
import { isSecretChange } from "#core/kernel/operations/field-edits.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { ShownChange } from "#core/platform/approvals/contract.ts";
import { describeRequestedDeletions, formatSettingName, formatSettingValue } from "../_lib/request-text.ts";
import { retentionPreviewQuery } from "../queries.ts";
import css from "./requested-change.module.css";

/** What an approver agrees to: each field that changes, and what would be deleted if they approved now. */
export function RequestedChange({ change }: { change: ShownChange }) {
  const { fields, snapshotRules, copyRules, localArchiveRules = [] } = change;
  return (
    <>
      {snapshotRules.map((scopeRules) => (
        <SnapshotDeletions key={scopeRules.datacenter} {...scopeRules} />
      ))}
      {copyRules.map((destinationRules) => (
        <CopyDeletions key={destinationRules.destinationId} {...destinationRules} />
      ))}
      {localArchiveRules.map((destinationRules) => (
        <LocalArchiveRemovals key={destinationRules.destinationId} {...destinationRules} />
      ))}
      {fields.length > 0 && (
        <FactList
          className={css.fields}
          align="left"
          facts={fields.map(({ field, before, after, words }) => ({
            key: field,
            label: formatSettingName(field),
            value: isSecretChange(before, after) ? (
              <span className="med">changed</span>
            ) : (
              <>
                <bdi className="t2">{formatSettingValue(field, before, words?.before)}</bdi> →{" "}
                <bdi className="med">{formatSettingValue(field, after, words?.after)}</bdi>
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

function LocalArchiveRemovals({ destinationId, giveUpDays }: { destinationId: string; giveUpDays: number }) {
  const { data, error } = useQuery(removableArchivesQuery(destinationId, giveUpDays));
  if (data === undefined) return <Counting what="local archives" error={error} />;
  return (
    <p className="med">
      {data.count === 0
        ? "This would remove no local archives now."
        : `This would remove up to ${formatCountWithNoun(data.count, "local archive")} (${formatBytes(data.bytes)}) now.`}
    </p>
  );
}

type DeletionsProps = { preview: UseQueryResult<RetentionEffect>; words: [one: string, several: string] };

function Deletions({ preview: { data, error }, words }: DeletionsProps) {
  if (data === undefined) return <Counting what={words[1]} error={error} />;
  return <p className="med">{describeRequestedDeletions(data, words)}</p>;
}

function Counting({ what, error }: { what: string; error: Error | null }) {
  return (
    <p className="med">
      {error === null
        ? `Counting the ${what} that this would delete…`
        : `Could not count the ${what} that this would delete. ${error.message}`}
    </p>
  );
}
