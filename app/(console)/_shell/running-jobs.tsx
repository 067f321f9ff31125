"use client";
import { useQuery } from "@tanstack/react-query";
import { filterActiveRestores, newestRestoresQuery } from "#app/_client/shared-data/restore-queries.ts";
import { filterRunningSnapshots, snapshotStatusQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { describeRestoreJob } from "#app/_ui/restores/job-text.ts";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { toWholePercent } from "#app/_ui/text/format.ts";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import { useNow } from "#app/_ui/text/time.tsx";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";

type Job = { href: string; text: string };

/** The running operations in the top bar of every page, so that closing a dialog never hides them. */
export function RunningJobs() {
  const status = useQuery(snapshotStatusQuery);
  const restores = useQuery(newestRestoresQuery);
  const now = useNow(10_000);
  const jobs: Job[] = [
    ...filterActiveRestores(restores.data).map((row) => ({
      href: `/restores/${row.id}`,
      text: describeRestoreJob(row, now, toWholePercent(row.bytesSent, row.bytesTotal)),
    })),
    ...filterRunningSnapshots(status.data).map((row) => ({
      href: `/snapshots/${row.id}`,
      text: describeSnapshotJob(row),
    })),
  ];
  const [first] = jobs;
  if (first === undefined) return null;
  const isSingleJob = jobs.length === 1;
  const text = isSingleJob ? first.text : formatCountWithNoun(jobs.length, "job running", "jobs running");
  return (
    <Link href={isSingleJob ? first.href : chooseJobListHref(jobs)} className="nowrap" aria-label={text}>
      <StateBadge state="running" word={<ShortJobText text={text} />} />
    </Link>
  );
}

/** On phones, only the progress fits next to the title: `9 min left` instead of `Monitoring dc1, 9 min left`. Without a progress, it is the verb. */
function ShortJobText({ text }: { text: string }) {
  const [, verb, subject, progress] = /^(Rolling back|\w+ing)( .+?)(?:, (.+))?$/.exec(text) ?? [];
  if (verb === undefined) return text;
  return (
    <>
      {progress === undefined && verb}
      <span className="from-768">{progress === undefined ? subject : `${verb}${subject}, `}</span>
      {progress}
    </>
  );
}

/** The page that lists all of them. Restores have priority. */
function chooseJobListHref(jobs: readonly Job[]): string {
  return jobs.some(({ href }) => href.startsWith("/restores/")) ? "/restores" : "/snapshots";
}

function describeSnapshotJob(row: SnapshotRow): string {
  const verb = row.state === "uploading" ? "Uploading" : "Taking";
  const snapshotLabel = row.datacenter === null ? "archive" : formatSnapshotDatacenter(row);
  const percent =
    row.progress === null ? null : toWholePercent(row.progress.bytesDone, row.progress.bytesExpected);
  return appendPercent(`${verb} ${snapshotLabel}`, percent);
}

function appendPercent(text: string, percent: number | null): string {
  return percent === null ? text : `${text}, ${percent}%`;
}
