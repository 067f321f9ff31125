import type { CompareResult, KindCounts } from "#core/engine/archive/compare/index.ts";
import type { VerifyReport } from "#core/engine/archive/contract.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { createJsonList } from "../terminal/json-list.ts";
import { type TerminalRow, writeTable } from "../terminal/table.ts";
import { type FullDifference, formatDifference, toJsonDifference } from "./difference-text.ts";
import type { DiffCommandOptions } from "./options.ts";

type Write = (text: string) => Promise<void> | undefined;

/** An output format for comparisons. */
export type DiffPrinter = {
  readonly add: (difference: FullDifference) => Promise<void> | undefined;
  readonly end: (result: CompareResult) => Promise<void>;
};

export function createDiffPrinter(options: DiffCommandOptions, write: Write): DiffPrinter {
  switch (options.format) {
    case "pretty":
      return createPrettyPrinter(options, write);
    case "json":
      return createJsonPrinter(options, write);
    case "jsonl":
      return createJsonLinesPrinter(options, write);
    default:
      return options.format satisfies never;
  }
}

function createPrettyPrinter(options: DiffCommandOptions, write: Write): DiffPrinter {
  let count = 0;
  return {
    add: (difference) => {
      count += 1;
      return write(formatDifference(difference));
    },
    end: async (result) => {
      if (result.outcome !== "compared") return;
      if (count > 0) await write("\n");
      await write(`A ${escapeForTerminal(options.a)} → B ${escapeForTerminal(options.b)}: `);
      await write(count === 0 ? "no differences\n" : `${formatCount(count)} listed\n`);
      const kinds = selectKindCounts(options, result);
      if (kinds.length > 0) await writeCounts(write, kinds);
    },
  };
}

async function writeCounts(write: Write, kinds: readonly KindCounts[]): Promise<void> {
  const toCountCell = (count: number) => ({ right: formatCount(count) });
  const heading: TerminalRow = [
    "Kind",
    ...["Added", "Changed", "Removed", "Churn", "Same"].map((text) => ({ right: text })),
  ];
  const rows = kinds.map(
    (counts): TerminalRow => [
      counts.kind === "unknown" ? escapeForTerminal(counts.typeName) : counts.kind,
      ...[counts.added, counts.changed, counts.removed, counts.churn, counts.identical].map(toCountCell),
    ],
  );
  await writeTable(write, heading, rows);
}

function createJsonPrinter(options: DiffCommandOptions, write: Write): DiffPrinter {
  const list = createJsonList(write, { a: options.a, b: options.b }, "differences");
  return {
    add: (difference) => list.add(toJsonDifference(difference)),
    end: async (result) => {
      await list.end(toJsonSummary(options, result));
    },
  };
}

function createJsonLinesPrinter(options: DiffCommandOptions, write: Write): DiffPrinter {
  return {
    add: (difference) => write(`${JSON.stringify(toJsonDifference(difference))}\n`),
    end: async (result) => {
      await write(`${JSON.stringify(toJsonSummary(options, result))}\n`);
    },
  };
}

function toJsonSummary(options: DiffCommandOptions, { outcome, summary, reports }: CompareResult): object {
  const [a, b] = reports.map(({ ok, findings }: VerifyReport) => ({ ok, findings }));
  return {
    outcome,
    summary: summary && { ...summary, kinds: selectKindCounts(options, { outcome, summary, reports }) },
    archives: { a, b },
  };
}

/** The counts of the selected kinds. With a prefix, the totals of all keys would be misleading. */
function selectKindCounts({ kinds, prefix }: DiffCommandOptions, { summary }: CompareResult): KindCounts[] {
  if (summary === null || prefix !== null) return [];
  return summary.kinds.filter(({ kind }) => kinds.size === 0 || kinds.has(kind));
}
