import { dayMs } from "#core/kernel/time/durations.ts";
import type { CalendarPeriod, EvidenceReport } from "#core/monitoring/evidence/contract.ts";
import { exceptionKinds } from "#core/monitoring/evidence/names.ts";

const fromMs = Date.UTC(2026, 0, 1);
const at = (day: number): string => new Date(fromMs + day * dayMs).toISOString();
const period = (state: CalendarPeriod["state"], first: number, last: number): CalendarPeriod => ({
  from: at(first),
  until: at(last),
  state,
  minutes: (last - first) * 24 * 60,
});

/**
 * Turns a real report into the one with the longest first page: a year of 50 datacenters with long names, in which
 * everything has gone wrong.
 */
export function toLongestEvidence(report: EvidenceReport, longName: string): EvidenceReport {
  const [template] = report.datacenters;
  if (template === undefined) throw new Error("The report has no datacenter.");
  const states = ["exception", "unknown", "not-needed", "new"] as const;
  const datacenters = Array.from({ length: 50 }, (_, position) => {
    const state = states[position % 5];
    const periods =
      state === undefined ? [] : [period(state, position * 4, state === "new" ? 365 : position * 4 + 9)];
    const rpo = { from: at(0), until: at(365), minutes: 60, longestGapMinutes: 999, isMet: position !== 0 };
    return {
      ...template,
      clusterName: longName,
      datacenter: `dc${position}`,
      objectives: [rpo, { ...rpo, minutes: 120 }],
      snapshots: { ...template.snapshots, good: 8_760 },
      calendar: {
        from: at(0),
        until: at(365),
        snapshots: state === "exception" ? periods : [],
        offHost: periods,
        proofs: periods,
      },
      proof: { ...template.proof, provenAt: [30, 60, 200].map(at) },
    };
  });
  const where = datacenters.map(({ datacenter }) => ({ name: `${datacenter} in ${longName}`, count: 1 }));
  const text = "1,000 restores or rollbacks failed or had an unknown result.";
  const deletion = {
    clusterName: longName,
    datacenter: "dc0",
    byName: longName,
    at: at(9),
    count: 1_000,
    snapshots: [],
  };
  return {
    ...report,
    from: at(0),
    to: at(365),
    madeBy: longName,
    scope: { clusterName: longName, datacenter: null },
    verdict: "exceptions",
    exceptions: exceptionKinds.map((kind) => ({ kind, text, where })),
    answers: report.answers.map(({ question }) => ({
      question,
      result: question === "deletions" ? "review" : "exception",
    })),
    datacenters,
    manualDeletions: [
      { ...deletion, action: "delete" },
      { ...deletion, action: "unpin", byName: `another ${longName}`, at: at(99) },
    ],
    notNeeded: ["Off-host copy", "Restore drill", "Notifications"].map((safeguard) => ({
      clusterName: longName,
      safeguard,
      byName: longName,
      at: at(1),
      reason: longName,
    })),
  };
}
