"use client";

import { useQuery } from "@tanstack/react-query";
import { badCopyQuery, copiesOfQuery } from "#app/_client/copy-queries.ts";
import { unknownText } from "#app/_ui/format.ts";
import { Link } from "#app/_ui/link.tsx";
import type { CopyPage } from "#core/copies/contract.ts";
import type { DatacenterView } from "./model.ts";
import css from "./overview.module.css";

/** The copies of the latest good snapshot, how safe they are, and whether the datacenter has any damaged copy. */
export function CopiesLine({ view }: { view: DatacenterView }) {
  const id = view.lastGood?.id ?? null;
  const { data } = useQuery({ ...copiesOfQuery(id ?? ""), enabled: id !== null });
  const { data: bad } = useQuery(badCopyQuery(view.health));
  if (data === undefined) return <span className="t3">{unknownText}</span>;
  const good = data.rows.filter(({ state }) => state === "good");
  const waiting = data.rows.length - good.length;
  const waitingWords = waiting > 0 ? [`${waiting} waiting`] : [];
  const noneWords = waiting > 0 ? "none yet," : "none";
  const soundWords = bad?.rows.length === 0 && good.length > 0 ? ["none damaged"] : [];
  return (
    <Link href="/destinations" prefetch={false} className={css.copies}>
      {good.length === 0 ? noneWords : good.map(({ destinationName }) => destinationName).join(", ")}{" "}
      <span className="t3">
        {[...safetyWords(good, Date.now()), ...waitingWords, ...soundWords].join(", ")}
      </span>
      {bad !== undefined && bad.rows.length > 0 && <b className="c-bad med"> some unusable</b>}
    </Link>
  );
}

/** `1 off-host, 1 locked` */
function safetyWords(
  good: readonly Pick<CopyPage["rows"][number], "isElsewhere" | "lockedUntil">[],
  now: number,
): string[] {
  const elsewhere = good.filter(({ isElsewhere }) => isElsewhere).length;
  const locked = good.filter(({ lockedUntil }) => Date.parse(lockedUntil ?? "") > now).length;
  return [
    ...(elsewhere === 0 ? [] : [`${elsewhere} off-host`]),
    ...(locked === 0 ? [] : [`${locked} locked`]),
  ];
}
