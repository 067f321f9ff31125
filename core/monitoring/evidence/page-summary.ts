import { formatCount, formatShortList, pluralize } from "#core/kernel/words.ts";
import type { Evidence } from "./contract.ts";
import { labelledExceptions } from "./labels.ts";
import { html, type Markup } from "./markup.ts";
import { chainWords, day, lastDay, table, time } from "./page-parts.ts";
import { standardsPart } from "./page-standards.ts";
import { isProven, missedObjective } from "./verdict.ts";

type Datacenter = Evidence["datacenters"][number];

/** The first page. It has a row for each kind of exception, so it doesn't grow with the number of datacenters. */
export function summaryPart(found: Evidence): Markup {
  const { from, to, madeAt, madeBy, version, verdict, gaps } = found;
  const [headline, sentence] = verdictWords(found);
  const rows = labelledExceptions(found).map(({ text, where }) => [
    text,
    html`<span class="where">${formatShortList(where.map(({ name }) => name))}</span>`,
  ]);
  return html`<section class="summary">
<h1>Backup evidence</h1>
<p>Consul snapshots from ${day(from)} to ${lastDay(to)}, all times in UTC.<br>
<span class="n">Created on ${time(madeAt)} by ${madeBy} with Snapkeep ${version}.</span></p>
<p class="verdict ${verdict}"><b>${headline}</b>${sentence}</p>
${rows.length === 0 ? "" : html`<h2>Exceptions</h2>${table(["Exception", "Where"], rows)}`}
${standardsPart(found)}
<h2>The period in figures</h2>
${table(["Figure", "Value"], figuresOf(found))}
<p class="n">Schedules, retention rules and safeguards are shown as of ${day(madeAt)}. Each moment is judged by the RPO that applied then, with a margin of 10%, up to 90 minutes.${gaps.length === 0 ? "" : ` This report has ${pluralize(gaps.length, "limitation")}. See “Not covered” below.`}</p>
</section>`;
}

function verdictWords({ verdict, exceptions, datacenters }: Evidence): [headline: string, sentence: string] {
  if (verdict === "empty") return ["No evidence", "Snapkeep has no record of any datacenter in this period."];
  const met = datacenters.filter((one) => one.snapshots.good > 0 && !missedObjective(one)).length;
  const all = pluralize(datacenters.length, "datacenter");
  const proven = formatCount(datacenters.filter(isProven).length);
  return [
    verdict === "passed" ? "No exceptions" : pluralize(exceptions.length, "exception"),
    `${formatCount(met)} of ${all} met the recovery point objective (RPO) at all times. A restore was proven for ${proven}.`,
  ];
}

function figuresOf({ datacenters, people: holders, secrets, chain }: Evidence): [string, string][] {
  const sum = (count: (one: Datacenter) => number) =>
    formatCount(datacenters.reduce((total, one) => total + count(one), 0));
  const restores = (isRollback: boolean) =>
    sum(
      (one) =>
        one.restores.filter((it) => it.state === "succeeded" && (it.rollbackOf !== null) === isRollback)
          .length,
    );
  const partial = sum(
    (one) => one.partialRestores.filter((it) => it.action === "apply" && it.outcome === "ok").length,
  );
  const passed = sum(({ drills }) => drills.filter(({ state }) => state === "passed").length);
  const countsOf = (all: Evidence["people"]) => {
    const tokens = all.filter(({ kind }) => kind === "token").length;
    return `${pluralize(all.length - tokens, "user")}, ${pluralize(tokens, "API token")}`;
  };
  return [
    ["Good snapshots", sum(({ snapshots }) => snapshots.good)],
    [
      "Scheduled runs with a good snapshot",
      `${sum(({ runs }) => runs.done)} of ${sum(({ runs }) => runs.due)}`,
    ],
    [
      "Good copies that still exist",
      sum(({ copies }) => copies.reduce((total, { good }) => total + good, 0)),
    ],
    ["Passed restore drills", `${passed} of ${sum(({ drills }) => drills.length)}`],
    ["Successful restores", `${restores(false)} full, ${partial} partial`],
    ["Successful rollbacks", restores(true)],
    ["Can restore or delete snapshots now", countsOf(holders)],
    ["Can download secrets now", countsOf(secrets.people)],
    ["Hash chain of the audit log", chainWords(chain)],
  ];
}
