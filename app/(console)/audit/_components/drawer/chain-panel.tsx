"use client";

import { useQuery } from "@tanstack/react-query";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { FactList, type LabeledValue } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import type { AuditEntryDetail, ChainReport } from "#core/platform/audit/contract.ts";
import { abbreviateHash } from "../../_lib/digest.ts";
import { chainQuery } from "../../queries.ts";
import { EntryLink } from "../entry-link.tsx";
import css from "./entry-drawer.module.css";

type Props = { detail: AuditEntryDetail; onOpen: (entry: number) => void };

/** The entry's position in the hash chain, and the result of the last check. */
export function ChainPanel({ detail, onOpen }: Props) {
  const chain = useQuery(chainQuery);
  return (
    <Panel aria-label="Hash chain">
      <PanelHeader
        title="Hash chain"
        as="h3"
        actions={<ChainCheckResult report={chain.data?.report ?? undefined} entry={detail.entry} />}
      />
      <FactList className={css.facts ?? ""} facts={toChainFacts(detail, onOpen)} />
    </Panel>
  );
}

/** Only entries that a check has covered are called intact. */
function ChainCheckResult({ report, entry }: { report: ChainReport | undefined; entry: number }) {
  const broken = report?.broken ?? null;
  if (broken !== null && entry >= broken.entry) {
    const word = entry === broken.entry ? "broken here" : `broken at ${formatNumber(broken.entry)}`;
    return <StateText state="failed" word={word} small />;
  }
  const covered = report?.lastEntry != null && report.readError === null && entry <= report.lastEntry;
  if (covered) return <StateText state="verified" word="intact" small />;
  return <span className="t3 fs12">not verified yet</span>;
}

function toChainFacts(detail: AuditEntryDetail, onOpen: (entry: number) => void): LabeledValue[] {
  const { entry, previousHash, hash, nextHash, neighbours } = detail;
  const isFirst = entry === 1;
  return [
    {
      key: "previous",
      label: <Neighbour word="Previous" entry={neighbours.previous} onOpen={onOpen} />,
      value: isFirst ? (
        "none (first entry)"
      ) : (
        <Digest digest={previousHash} label="Copy previous hash" quiet />
      ),
    },
    { key: "this", label: "This entry", value: <Digest digest={hash} label="Copy this hash" /> },
    {
      key: "next",
      label: <Neighbour word="Next" entry={neighbours.next} onOpen={onOpen} />,
      value:
        neighbours.next === null && nextHash === null ? (
          "none yet (latest entry)"
        ) : (
          <Digest digest={nextHash} label="Copy next hash" quiet />
        ),
    },
  ];
}

type NeighbourProps = { word: string; entry: number | null; onOpen: (entry: number) => void };

function Neighbour({ word, entry, onOpen }: NeighbourProps) {
  if (entry === null) return word;
  return (
    <>
      {word},{" "}
      <EntryLink entry={entry} onOpen={onOpen} className={css.neighbour}>
        {formatNumber(entry)}
      </EntryLink>
    </>
  );
}

function Digest({ digest, label, quiet = false }: { digest: string | null; label: string; quiet?: boolean }) {
  if (digest === null) return <span className="t3">not chained yet</span>;
  return (
    <span className={css.id}>
      <span className={quiet ? "mono t2" : "mono"} title={digest}>
        {abbreviateHash(digest)}
      </span>
      <CopyButton text={digest} label={label} />
    </span>
  );
}
