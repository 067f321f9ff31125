"use client";
import { useQuery } from "@tanstack/react-query";
import { lazy } from "react";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import { covers } from "#core/kernel/permission.ts";
import type { Scope } from "#core/kernel/scope.ts";
import type { SilenceView } from "#core/monitoring/alerts/contract.ts";
import { silencesQuery } from "../queries.ts";

const SilenceNote = lazy(() =>
  import("./silence-note.tsx").then((module) => ({ default: module.SilenceNote })),
);

/** The active and planned silences, or those that concern one datacenter. */
export function SilenceNotes({ scope }: { scope?: Scope }) {
  const { data } = useQuery(silencesQuery);
  const concerns = ({ places: scopes }: SilenceView): boolean =>
    scope === undefined ||
    scopes.some((one) => covers(one, scope) && (one.clusterId !== null || one.condition === null));
  return data?.silences.filter(concerns).map((one) => (
    <LazyContent key={one.id}>
      <SilenceNote silence={one} />
    </LazyContent>
  ));
}
